package dev.understudy.replication;

import dev.understudy.cluster.ClientMessage.Request;

/**
 * An entry of the log.
 *
 * @param epoch the epoch of the leader that created it
 * @param request the client's request; null for the entry with which a leader begins its epoch
 */
public record Entry(long epoch, Request request) {}
