/** Subjects for chaos runs: nodes that replicate values of every type. */
package dev.understudy.zoo.crdt.chaos;
