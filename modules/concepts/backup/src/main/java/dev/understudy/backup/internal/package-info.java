/** What this lesson shares with the modules {@code blueprint}, {@code zoo} and {@code suites}. */
package dev.understudy.backup.internal;
