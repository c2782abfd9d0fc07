package dev.understudy.notebook.internal.shell;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Creates the renderings of a cell's value. A value can define them with a public method {@code
 * Map<String, String> mimeBundle()}, which returns content by MIME type. The method is found by
 * name, so the value does not depend on this module. Other values are shown as text. A value that
 * changes also has a public method {@code onEachFrame(Consumer)}.
 */
public final class ValueRenderer {
  private ValueRenderer() {}

  /** The renderings of a value that is not null. */
  public static Map<String, String> render(Object value) throws Exception {
    Optional<Method> method = callable(value.getClass(), "mimeBundle")
        .filter(found -> Map.class.isAssignableFrom(found.getReturnType()));
    if (method.isEmpty()) {
      return Map.of("text/plain", text(value));
    }
    Object bundle = call(method.get(), value);
    Map<String, String> content = new LinkedHashMap<>();
    ((Map<?, ?>) bundle)
        .forEach((mime, rendering) -> content.put(String.valueOf(mime), String.valueOf(rendering)));
    content.putIfAbsent("text/plain", text(value));
    return content;
  }

  /** True if the value has later frames. */
  public static boolean isMoving(Object value) {
    return value != null && frames(value).isPresent();
  }

  /** Makes a moving value pass its later frames to the screen, and returns what it answers. */
  static Object follow(Object value, Consumer<Object> screen) throws Exception {
    return call(frames(value).orElseThrow(), value, screen);
  }

  private static Optional<Method> frames(Object value) {
    return callable(value.getClass(), "onEachFrame", Consumer.class);
  }

  private static Object call(Method method, Object value, Object... arguments) throws Exception {
    try {
      return method.invoke(value, arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause() instanceof Exception cause ? cause : thrown;
    }
  }

  /**
   * The method as declared by a public type, because it cannot be called through a class that is
   * not public.
   */
  private static Optional<Method> callable(Class<?> type, String name, Class<?>... parameters) {
    if (type == null) {
      return Optional.empty();
    }
    if (Modifier.isPublic(type.getModifiers())) {
      try {
        Method method = type.getMethod(name, parameters);
        if (Modifier.isPublic(method.getDeclaringClass().getModifiers())
            && !Modifier.isStatic(method.getModifiers())) {
          return Optional.of(method);
        }
      } catch (NoSuchMethodException notHere) {
        return Optional.empty(); // getMethod has searched the supertypes, too
      }
    }
    for (Class<?> parent : type.getInterfaces()) {
      Optional<Method> method = callable(parent, name, parameters);
      if (method.isPresent()) {
        return method;
      }
    }
    return callable(type.getSuperclass(), name, parameters);
  }

  private static String text(Object value) {
    if (!value.getClass().isArray()) {
      return Tracebacks.withoutWrapper("" + value); // toString() may return null
    }
    String inBrackets = Arrays.deepToString(new Object[] {value});
    return inBrackets.substring(1, inBrackets.length() - 1);
  }
}
