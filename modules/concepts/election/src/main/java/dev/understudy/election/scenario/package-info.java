/** Stories about elections, for the command line. */
package dev.understudy.election.scenario;
