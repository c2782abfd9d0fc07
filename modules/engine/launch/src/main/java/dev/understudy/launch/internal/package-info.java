/** Shared by other modules of Understudy. It is promised to nobody, and may change. */
package dev.understudy.launch.internal;
