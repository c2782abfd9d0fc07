/** The suites that judge the exercises about backups. They also test the classes of this lesson. */
package dev.understudy.backup.suite;
