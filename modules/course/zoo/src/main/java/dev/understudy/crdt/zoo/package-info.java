/** Broken twins: each lacks one rule. */
package dev.understudy.crdt.zoo;
