package dev.understudy.cluster.internal;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.understudy.cluster.Outcome;
import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;

/**
 * The components of a record that are saved, sent and hashed: all but the cause of an {@link Outcome}.
 * Traces, and the journals, messages and state machines of applications, hold outcomes without one.
 */
public final class StoredComponents {
  /** A mix-in that tells Jackson the same. */
  abstract static class WithoutCause {
    @JsonCreator
    WithoutCause(@JsonProperty("reason") String reason) {}

    @JsonIgnore
    abstract Outcome.Cause cause();
  }

  private StoredComponents() {}

  public static RecordComponent[] of(Class<?> record) {
    return Stream.of(record.getRecordComponents())
        .filter(component -> include(record, component.getType()))
        .toArray(RecordComponent[]::new);
  }

  /** True if a field of this type is stored with its owner. */
  public static boolean include(Class<?> owner, Class<?> type) {
    return type != Outcome.Cause.class || !Outcome.class.isAssignableFrom(owner);
  }
}
