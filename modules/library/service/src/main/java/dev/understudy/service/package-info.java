/**
 * The key-value store as a cluster of processes. It joins the protocols of the lessons with {@code
 * distributed}, which knows none of them.
 */
package dev.understudy.service;
