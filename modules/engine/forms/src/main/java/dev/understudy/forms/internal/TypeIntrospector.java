package dev.understudy.forms.internal;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedConstructor;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.jsontype.NamedType;

/**
 * Tells Jackson which records a sealed interface permits, and which components are {@link NotStored}.
 * It refuses a class with {@link Jackson2Annotations} when Jackson first asks about it.
 */
class TypeIntrospector extends JacksonAnnotationIntrospector {
  private static final long serialVersionUID = 1;

  private final transient RuleList rules;

  TypeIntrospector(RuleList rules) {
    this.rules = rules;
  }

  @Override
  @SuppressWarnings("deprecation") // its successor is missing in the Jackson of Vert.x's own BOM
  public JsonTypeInfo.Value findPolymorphicTypeInfo(MapperConfig<?> config, Annotated annotated) {
    return isFamily(annotated.getRawType())
        ? JsonTypeInfo.Value.construct(
            JsonTypeInfo.Id.NAME, JsonTypeInfo.As.WRAPPER_OBJECT, null, null, false, true)
        : super.findPolymorphicTypeInfo(config, annotated);
  }

  @Override
  public List<NamedType> findSubtypes(MapperConfig<?> config, Annotated annotated) {
    if (!isFamily(annotated.getRawType())) {
      boolean isListed =
          annotated.hasAnnotation(JsonSubTypes.class); // else Jackson takes any sealed class
      return isListed ? super.findSubtypes(config, annotated) : null;
    }
    List<NamedType> permitted = new ArrayList<>();
    collect(annotated.getRawType(), permitted);
    return permitted;
  }

  /** An enum constant that has a body must not be named after its anonymous class. */
  @Override
  public String findTypeName(MapperConfig<?> config, AnnotatedClass type) {
    Class<?> parent = type.getRawType().getSuperclass();
    return parent != null && parent.isEnum()
        ? parent.getSimpleName()
        : super.findTypeName(config, type);
  }

  /** An enum whose constants have bodies is sealed too, and so is {@code ZoneId}, which has a codec. */
  protected boolean isFamily(Class<?> type) {
    return type.isSealed() && !type.isEnum() && rules.codecOf(type) == null;
  }

  private void collect(Class<?> type, List<NamedType> permitted) {
    for (Class<?> subtype : type.getPermittedSubclasses()) {
      if (isFamily(subtype)) {
        collect(subtype, permitted);
      } else {
        permitted.add(new NamedType(subtype, subtype.getSimpleName()));
      }
    }
  }

  @Override
  public boolean hasIgnoreMarker(MapperConfig<?> config, AnnotatedMember member) {
    return member.hasAnnotation(NotStored.class) || super.hasIgnoreMarker(config, member);
  }

  /** Jackson itself would not sort the components of a record. */
  @Override
  public String[] findSerializationPropertyOrder(MapperConfig<?> config, AnnotatedClass type) {
    JsonPropertyOrder order = type.getAnnotation(JsonPropertyOrder.class);
    if (order == null || !order.alphabetic() || !type.getRawType().isRecord()) {
      return super.findSerializationPropertyOrder(config, type);
    }
    Stream<String> others =
        Stream.of(StoredComponents.of(type.getRawType())).map(TypeForm::nameOf).sorted();
    return Stream.concat(Stream.of(order.value()), others).toArray(String[]::new);
  }

  /** What a field hides of its value is not written. It is read as its default, which {@link Fitting} adds. */
  @Override
  public JsonIgnoreProperties.Value findPropertyIgnoralByName(
      MapperConfig<?> config, Annotated annotated) {
    JsonIgnoreProperties.Value usual = super.findPropertyIgnoralByName(config, annotated);
    return config instanceof DeserializationConfig && annotated instanceof AnnotatedMember
        ? usual.withoutIgnored()
        : usual;
  }

  @Override
  public JsonCreator.Mode findCreatorAnnotation(MapperConfig<?> config, Annotated creator) {
    return takesOnlyStored(creator)
        ? JsonCreator.Mode.PROPERTIES
        : super.findCreatorAnnotation(config, creator);
  }

  @Override
  public PropertyName findNameForDeserialization(MapperConfig<?> config, Annotated annotated) {
    return annotated instanceof AnnotatedParameter parameter
            && takesOnlyStored(parameter.getOwner())
        ? PropertyName.construct(
            StoredComponents.of(parameter.getDeclaringClass())[parameter.getIndex()].getName())
        : super.findNameForDeserialization(config, annotated);
  }

  private static boolean takesOnlyStored(Annotated creator) {
    if (!(creator instanceof AnnotatedConstructor constructor)
        || !constructor.getDeclaringClass().isRecord()) {
      return false;
    }
    Class<?> record = constructor.getDeclaringClass();
    int stored = StoredComponents.of(record).length;
    return stored < record.getRecordComponents().length
        && stored == constructor.getParameterCount();
  }

  @Override
  public Object findSerializer(MapperConfig<?> config, Annotated annotated) {
    return super.findSerializer(config, checked(annotated));
  }

  @Override
  public Object findDeserializer(MapperConfig<?> config, Annotated annotated) {
    return super.findDeserializer(config, checked(annotated));
  }

  @Override
  public Object findKeySerializer(MapperConfig<?> config, Annotated annotated) {
    return super.findKeySerializer(config, checked(annotated));
  }

  @Override
  public Object findKeyDeserializer(MapperConfig<?> config, Annotated annotated) {
    return super.findKeyDeserializer(config, checked(annotated));
  }

  private Annotated checked(Annotated annotated) {
    if (annotated instanceof AnnotatedClass && rules.codecOf(annotated.getRawType()) == null) {
      Jackson2Annotations.refuseOn(annotated.getRawType());
    }
    return annotated;
  }
}
