/** What the tests of this lesson share with the modules {@code zoo} and {@code suites}. */
package dev.understudy.backup.internal;
