/**
 * A member of a Raft cluster inside your own application: {@link EmbeddedMember}. It joins {@code
 * raft} and {@code coordination} with {@code distributed}, and adds no protocol of its own.
 */
package dev.understudy.embedded;
