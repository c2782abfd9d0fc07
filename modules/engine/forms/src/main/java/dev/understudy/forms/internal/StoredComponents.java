package dev.understudy.forms.internal;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedConstructor;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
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

  /** Tells Jackson the same. */
  public static class Introspector extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    protected Introspector() {}

    @Override
    public boolean hasIgnoreMarker(AnnotatedMember member) {
      return member.hasAnnotation(NotStored.class) || super.hasIgnoreMarker(member);
    }

    @Override
    public JsonCreator.Mode findCreatorAnnotation(MapperConfig<?> config, Annotated creator) {
      return takesOnlyStored(creator)
          ? JsonCreator.Mode.PROPERTIES
          : super.findCreatorAnnotation(config, creator);
    }

    @Override
    public PropertyName findNameForDeserialization(Annotated annotated) {
      return annotated instanceof AnnotatedParameter parameter
              && takesOnlyStored(parameter.getOwner())
          ? PropertyName.construct(
              of(parameter.getDeclaringClass())[parameter.getIndex()].getName())
          : super.findNameForDeserialization(annotated);
    }

    private static boolean takesOnlyStored(Annotated creator) {
      if (!(creator instanceof AnnotatedConstructor constructor)
          || !constructor.getDeclaringClass().isRecord()) {
        return false;
      }
      Class<?> record = constructor.getDeclaringClass();
      int stored = of(record).length;
      return stored < record.getRecordComponents().length
          && stored == constructor.getParameterCount();
    }
  }
}
