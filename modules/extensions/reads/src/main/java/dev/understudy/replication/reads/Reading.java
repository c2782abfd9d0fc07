package dev.understudy.replication.reads;

import dev.understudy.cluster.Position;
import java.time.Duration;

/**
 * The answer that a reader gets.
 *
 * @param value the value, or null
 * @param position the last entry that it takes into account
 * @param age the answer includes everything that was committed this long before the request; null
 *     if the reader did not ask for an age
 * @param from the replica that answered
 */
public record Reading(String value, Position position, Duration age, String from) {}
