/** Broken twins: each lacks one rule. */
package dev.understudy.zoo.crdt;
