/** What judges elections: the exercise's and our own. */
package dev.understudy.election.suite;
