/**
 * The engine behind {@code Node} and {@code Cluster}. Nothing in or below this package is promised
 * to users.
 *
 * <p>The engine has six packages, each of which uses only those before it: {@code codec}, {@code
 * journal}, {@code diagnostics}, {@code node}, {@code world} and {@code control}. The classes
 * directly in this package are small helpers that our other modules share. They use none of the
 * six, and neither do {@code forms} and {@code live}.
 */
package dev.understudy.cluster.internal;
