package dev.understudy.forms.internal;

import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AccessorNamingStrategy;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.DefaultAccessorNamingStrategy;

/** Says which methods of a class are its stored fields, and under which names. */
final class PropertyNames extends DefaultAccessorNamingStrategy.Provider {
  private static final long serialVersionUID = 1;

  /** Only the components of a record, not the results of its other methods. */
  @Override
  public AccessorNamingStrategy forRecord(MapperConfig<?> config, AnnotatedClass type) {
    return new DefaultAccessorNamingStrategy.RecordNaming(config, type) {
      @Override
      public String findNameForRegularGetter(AnnotatedMethod method, String name) {
        return _fieldNames.contains(name) ? name : null;
      }
    };
  }

  /** The names that Jackson 2 has stored for a bean: {@code getURL} is "url". */
  @Override
  public AccessorNamingStrategy forPOJO(MapperConfig<?> config, AnnotatedClass type) {
    return new DefaultAccessorNamingStrategy(config, type, "set", "get", "is", null) {
      @Override
      protected String stdManglePropertyName(String method, int prefix) {
        char[] name = method.substring(prefix).toCharArray();
        for (int i = 0; i < name.length && Character.toLowerCase(name[i]) != name[i]; i++) {
          name[i] = Character.toLowerCase(name[i]);
        }
        return name.length == 0 ? null : new String(name);
      }
    };
  }
}
