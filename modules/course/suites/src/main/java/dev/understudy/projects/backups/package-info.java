/**
 * The judge of project P2, backups on a budget. Start here: {@link BackupMessage} has the messages,
 * and {@link BackedUpStoreSuite} the levels. The contract is the project's README.
 */
package dev.understudy.projects.backups;
