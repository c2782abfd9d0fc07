package dev.understudy.recovery;

import java.time.Duration;
import java.time.Instant;

/**
 * An alarm because a mechanism has not been restored for too long.
 *
 * @param at when it was raised
 * @param mechanism the name of the mechanism
 * @param age the time since its last restore, or since monitoring began
 */
public record Alarm(Instant at, String mechanism, Duration age) {}
