package dev.understudy.cluster.protocol;

/**
 * A record whose constructor keeps its collections behind views that nobody can change. Its fields do
 * not show that, so this spares it the copy when it is sent or saved.
 */
public interface ImmutableRecord {}
