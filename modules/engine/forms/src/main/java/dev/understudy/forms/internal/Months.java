package dev.understudy.forms.internal;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.Month;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.jdk.EnumDeserializer;
import tools.jackson.databind.module.SimpleDeserializers;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.module.SimpleSerializers;
import tools.jackson.databind.ser.jdk.EnumSerializer;
import tools.jackson.databind.util.EnumResolver;

/** Stores a {@link Month} as any other enum. Jackson would make a number of it. */
final class Months {
  private Months() {}

  static SimpleModule module() {
    return new SimpleModule("months").setSerializers(new Writers()).setDeserializers(new Readers());
  }

  private static final class Writers extends SimpleSerializers {
    private static final long serialVersionUID = 1;

    @Override
    public ValueSerializer<?> findEnumSerializer(
        SerializationConfig config,
        JavaType type,
        BeanDescription.Supplier bean,
        JsonFormat.Value format) {
      return type.hasRawClass(Month.class)
          ? EnumSerializer.construct(Month.class, config, bean.get(), format)
          : null;
    }
  }

  private static final class Readers extends SimpleDeserializers {
    private static final long serialVersionUID = 1;

    @Override
    public ValueDeserializer<?> findEnumDeserializer(
        JavaType type, DeserializationConfig config, BeanDescription.Supplier bean) {
      if (!type.hasRawClass(Month.class)) {
        return null;
      }
      EnumResolver names = EnumResolver.constructFor(config, bean.getClassInfo());
      return new EnumDeserializer(names, false, null, names);
    }
  }
}
