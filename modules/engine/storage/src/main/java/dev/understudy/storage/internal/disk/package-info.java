/**
 * Small parts of the real and the simulated disk. {@link FileNames} and {@link FileRange} make
 * both refuse the same arguments.
 */
package dev.understudy.storage.internal.disk;
