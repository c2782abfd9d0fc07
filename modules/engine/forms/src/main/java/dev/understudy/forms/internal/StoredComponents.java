package dev.understudy.forms.internal;

import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;

/** The components of a record that are saved, sent and hashed: all that are not {@link NotStored}. */
public final class StoredComponents {
  private StoredComponents() {}

  /** In the order of their declaration. */
  public static RecordComponent[] of(Class<?> record) {
    return Stream.of(record.getRecordComponents())
        .filter(component -> !component.isAnnotationPresent(NotStored.class))
        .toArray(RecordComponent[]::new);
  }
}
