/**
 * Starts programs and replaces files on every system. Every module that needs a process uses {@link
 * dev.understudy.launch.Program}. The package is internal to Understudy and may change.
 */
package dev.understudy.launch;
