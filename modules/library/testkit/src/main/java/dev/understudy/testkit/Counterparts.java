package dev.understudy.testkit;

import dev.understudy.raft.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Copies the supplier of a machine into {@link ProbedClasses}, with all that it has captured. The
 * copy then calls the machine's constructor with the user's own arguments.
 */
final class Counterparts {
  /** Stands for a part of a library's object while that object is serialized. */
  private record Part(int index) implements Serializable {}

  private final ProbedClasses classes;
  private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();

  Counterparts(ProbedClasses classes) {
    this.classes = classes;
  }

  /** The class in whose source this one is written: for a lambda, the class that makes it. */
  static Class<?> sourceOf(Class<?> type) {
    return Stream.of(type.getNestHost().getNestMembers())
        .filter(member -> type.getName().startsWith(member.getName() + "$$Lambda"))
        .findFirst()
        .orElse(type);
  }

  /**
   * The JVM does not tell which place has made a lambda. So this copies every lambda of the supplier's
   * class that captures the same types and may return such a machine. One of them is the supplier.
   */
  List<Supplier<?>> ofSupplier(Supplier<?> supplier, Class<?> machine)
      throws ReflectiveOperationException {
    if (!supplier.getClass().isHidden() || !isOfApplication(supplier)) {
      return List.of((Supplier<?>) of(supplier));
    }
    List<Supplier<?>> candidates = new ArrayList<>();
    List<LambdaSite> sites = sitesOf(supplier);
    for (LambdaSite site : sites) {
      Class<?> made = MethodType.fromMethodDescriptorString(
              site.signature().descriptorString(), classes.getParent())
          .returnType();
      if (sites.size() == 1
          || (StateMachine.class.isAssignableFrom(made) && made.isAssignableFrom(machine))) {
        candidates.add((Supplier<?>) ofLambda(supplier, site));
      }
    }
    return candidates;
  }

  /** The value itself if it holds nothing of the application. */
  Object of(Object original) throws ReflectiveOperationException {
    if (original != null && !copies.containsKey(original)) {
      copies.put(original, isOfApplication(original) ? ofOwn(original) : ofLibrary(original));
    }
    return copies.get(original);
  }

  private boolean isOfApplication(Object value) {
    return !value.getClass().isArray() && classes.isOfApplication(sourceOf(value.getClass()));
  }

  private Object ofOwn(Object original) throws ReflectiveOperationException {
    if (original.getClass().isHidden()) {
      return ofLambda(original, onlySiteOf(original));
    } else if (original instanceof Enum<?> constant) {
      return fieldOf(constant.getDeclaringClass(), constant.name()).get(null);
    }
    return original instanceof Record ? ofRecord(original) : ofObject(original);
  }

  private Object ofRecord(Object original) throws ReflectiveOperationException {
    Class<?> type = classes.loadClass(original.getClass().getName());
    List<Object> values = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      values.add(of(valueOf(original, component.getName())));
    }
    Constructor<?> canonical = type.getDeclaredConstructor(Stream.of(type.getRecordComponents())
        .map(RecordComponent::getType)
        .toArray(Class<?>[]::new));
    canonical.setAccessible(true);
    return canonical.newInstance(values.toArray());
  }

  private Object ofObject(Object original) throws ReflectiveOperationException {
    Object copy = blank(classes.loadClass(original.getClass().getName()));
    copies.put(original, copy); // a field may lead back to it
    for (Field field : fieldsOf(original.getClass())) {
      field.setAccessible(true);
      try {
        fieldOf(field.getDeclaringClass(), field.getName()).set(copy, of(field.get(original)));
      } catch (ReflectiveOperationException | RuntimeException failed) {
        if (!classes.isTest(field.getDeclaringClass())) {
          throw failed;
        }
        classes.gaps.add("the field " + field.getName() + " has no copy: " + failed);
      }
    }
    return copy;
  }

  /** An object on which no constructor has run. The compiler warns of this factory by its name. */
  private static Object blank(Class<?> type) throws ReflectiveOperationException {
    Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
    Constructor<?> constructor = (Constructor<?>) factory
        .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
        .invoke(
            factory.getMethod("getReflectionFactory").invoke(null),
            type,
            Object.class.getConstructor());
    return constructor.newInstance();
  }

  private Object ofLambda(Object original, LambdaSite site) throws ReflectiveOperationException {
    Method factory = Stream.of(
            classes.loadClass(sourceOf(original.getClass()).getName()).getDeclaredMethods())
        .filter(method -> method.getName().equals(site.factory()))
        .findFirst()
        .orElseThrow();
    Object[] captured = new Object[factory.getParameterCount()];
    for (int index = 0; index < captured.length; index++) {
      captured[index] = of(valueOf(original, "arg$" + (index + 1)));
    }
    factory.setAccessible(true);
    return factory.invoke(null, captured);
  }

  /** Running the wrong lambda could do anything, so this does not try several. */
  private LambdaSite onlySiteOf(Object lambda) throws ReflectiveOperationException {
    List<ClassDesc> drawsCommand = List.of(ClassDesc.of(RandomGenerator.class.getName()));
    List<LambdaSite> sites = sitesOf(lambda).stream()
        .filter(site -> !site.signature().parameterList().equals(drawsCommand))
        .toList();
    if (sites.size() != 1) {
      throw new InstantiationException("the supplier uses a lambda from outside, which may be that"
          + " of any of the lines "
          + sites.stream().map(LambdaSite::line).sorted().toList() + " of "
          + sourceOf(lambda.getClass()).getName());
    }
    return sites.getFirst();
  }

  /** The places that make a lambda with this interface and such captured values. */
  private List<LambdaSite> sitesOf(Object lambda) throws ReflectiveOperationException {
    Class<?> type = lambda.getClass();
    String types = MethodType.methodType(
            type.getInterfaces()[0],
            fieldsOf(type).stream().map(Field::getType).toArray(Class<?>[]::new))
        .descriptorString();
    Set<ConstantDesc> bodies = new HashSet<>();
    return LambdaSite.in(classes.parse(sourceOf(type))).stream()
        .filter(site -> site.types().descriptorString().equals(types) && bodies.add(site.body()))
        .toList();
  }

  /** Serialization rebuilds any collection of the JDK with its class, its order and its comparator. */
  @SuppressWarnings("ReferenceEquality") // a part that needs no copy is its own counterpart
  private Object ofLibrary(Object original) throws ReflectiveOperationException {
    if (original instanceof RandomGenerator) {
      throw new InstantiationException("the supplier uses a random generator from outside");
    } else if (original instanceof Optional<?> optional) {
      Object value = optional.orElse(null);
      return of(value) == value ? optional : Optional.of(of(value));
    } else if (!(original instanceof Serializable)) {
      return original;
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Writer writer = new Writer(bytes)) {
      writer.writeObject(original);
      writer.flush();
      List<Object> parts = new ArrayList<>();
      boolean isShared = !writer.namesApplication;
      for (Object part : writer.parts) {
        parts.add(of(part));
        isShared &= parts.getLast() == part;
      }
      return isShared ? original : new Reader(bytes.toByteArray(), parts).readObject();
    } catch (IOException failed) {
      throw new ReflectiveOperationException(original.getClass() + " has no copy: " + failed);
    }
  }

  static List<Field> fieldsOf(Class<?> type) {
    return Stream.<Class<?>>iterate(type, owner -> owner != null, Class::getSuperclass)
        .flatMap(owner -> Arrays.stream(owner.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()))
        .toList();
  }

  /** The field of that name in the counterpart of a class. */
  Field fieldOf(Class<?> original, String name) throws ReflectiveOperationException {
    Field field = classes.loadClass(original.getName()).getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private static Object valueOf(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  private final class Writer extends ObjectOutputStream {
    private final List<Object> parts = new ArrayList<>();
    private boolean namesApplication; // as an EnumMap or an array does, even an empty one

    Writer(ByteArrayOutputStream bytes) throws IOException {
      super(bytes);
      enableReplaceObject(true);
    }

    @Override
    protected Object replaceObject(Object part) {
      if (part instanceof Serializable
          && !isOfApplication(part)
          && !(part instanceof RandomGenerator)) {
        return part;
      }
      parts.add(part);
      return new Part(parts.size() - 1);
    }

    @Override
    protected void annotateClass(Class<?> type) {
      if (type.isArray()) {
        annotateClass(type.componentType());
      } else {
        namesApplication |= classes.isOfApplication(type);
      }
    }
  }

  private final class Reader extends ObjectInputStream {
    private final List<Object> parts;

    Reader(byte[] bytes, List<Object> parts) throws IOException {
      super(new ByteArrayInputStream(bytes));
      this.parts = parts;
      enableResolveObject(true);
    }

    @Override
    protected Class<?> resolveClass(ObjectStreamClass type) throws ClassNotFoundException {
      return Class.forName(type.getName(), false, classes);
    }

    @Override
    protected Object resolveObject(Object read) {
      return read instanceof Part(int index) ? parts.get(index) : read;
    }
  }
}
