package dev.understudy.launch.internal;

import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.databind.json.JsonMapper;

/**
 * The source of every mapper. They have the defaults of Jackson 2, because those of 3 write enums,
 * beans and emoji differently, and checksums and digests depend on these bytes.
 */
public final class PlainJson {
  public static final JsonMapper MAPPER = builder().build();

  private PlainJson() {}

  public static JsonMapper.Builder builder() {
    return JsonMapper.builderWithJackson2Defaults();
  }

  /** The same with other settings of the parser or the generator, which begin with {@link #factory}. */
  public static JsonMapper.Builder builder(JsonFactoryBuilder factory) {
    return JsonMapper.builder(factory.build()).configureForJackson2();
  }

  public static JsonFactoryBuilder factory() {
    return JsonFactory.builderWithJackson2Defaults();
  }
}
