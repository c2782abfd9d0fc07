/** The suite that judges exercise 01, and also our own classes. */
package dev.understudy.stateless.suite;
