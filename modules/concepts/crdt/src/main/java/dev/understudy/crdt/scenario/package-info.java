/** Stories about values that merge, for the command line. */
package dev.understudy.crdt.scenario;
