/** The suite that judges the exercise on CRDTs, and also our own classes. */
package dev.understudy.crdt.suite;
