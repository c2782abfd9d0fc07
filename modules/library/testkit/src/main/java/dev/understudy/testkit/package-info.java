/** Start here: {@link MachineChaos}, which tests your own state machine in virtual time. */
package dev.understudy.testkit;
