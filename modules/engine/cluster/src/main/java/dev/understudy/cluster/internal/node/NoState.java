package dev.understudy.cluster.internal.node;

/** The state of a node that declares none. */
public record NoState() {}
