package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.launch.TemporaryFiles;
import io.vertx.core.buffer.Buffer;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application that was compiled with Jackson 2, and now runs without it. */
class Jackson2AnnotationsTest {
  private static final String OF_JACKSON_2 = """
      package com.fasterxml.jackson.databind.annotation;

      @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)
      public @interface JsonSerialize {}
      """;

  private static final String APPLICATION = """
      import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
      import com.fasterxml.jackson.databind.annotation.JsonSerialize;
      import dev.understudy.cluster.TypeRules;
      import java.lang.annotation.*;
      import java.util.*;
      import tools.jackson.databind.ser.std.ToStringSerializer;

      record OnField(@JsonSerialize String v) {}

      record Inside(List<OnField> v) {}

      @JsonSerialize enum Size { SMALL }

      record AsKey(Map<Size, String> v) {}

      interface Named { @JsonSerialize String v(); }

      record Inherits(String v) implements Named {}

      @Retention(RetentionPolicy.RUNTIME) @JacksonAnnotationsInside @JsonSerialize @interface Money {}

      record Bundled(@Money String v) {}

      record Twin(
          @JsonSerialize @tools.jackson.databind.annotation.JsonSerialize(using = ToStringSerializer.class)
          String v) {}

      record HalfDone(
          @JsonSerialize @tools.jackson.databind.annotation.JsonSerialize String w, @JsonSerialize String v) {}

      record Coded(OnField v) {
        static final TypeRules RULES =
            TypeRules.defaults().codec(OnField.class, String.class, OnField::v, OnField::new);
      }
      """;

  private static URLClassLoader application;

  @BeforeAll
  static void compile(@TempDir Path folder) throws Exception {
    String annotation =
        Files.writeString(folder.resolve("JsonSerialize.java"), OF_JACKSON_2).toString();
    String types = Files.writeString(folder.resolve("Types.java"), APPLICATION).toString();
    assertThat(ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-d", folder.toString(), annotation, types))
        .isZero();
    TemporaryFiles.delete(folder.resolve("com"));
    application = new URLClassLoader(
        new URL[] {folder.toUri().toURL()}, Jackson2AnnotationsTest.class.getClassLoader());
  }

  @AfterAll
  static void close() throws Exception {
    application.close();
  }

  @ParameterizedTest
  @CsvSource({
    "OnField, OnField.v",
    "Inside, OnField.v",
    "AsKey, Size",
    "Inherits, Named.v",
    "Bundled, Money",
    "HalfDone, HalfDone.v"
  })
  @DisplayName("An annotation that would be ignored is refused, for a command and on a node's disk")
  void refused(String name, String place) throws Exception {
    Class<?> type = application.loadClass(name);
    List<String> words = List.of("@JsonSerialize on " + place, "tools.jackson.databind.annotation");
    assertThatThrownBy(() -> ValueCodec.of(type))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(words.toArray(String[]::new));
    assertThatThrownBy(() -> new RecordCodec().decode(Buffer.buffer("{\"v\":null}"), type))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(words.toArray(String[]::new));
  }

  @Test
  @DisplayName("A node cannot save a record with such an annotation")
  void notSaved() throws Exception {
    var constructor = application.loadClass("OnField").getDeclaredConstructor(String.class);
    constructor.setAccessible(true);
    Record record = (Record) constructor.newInstance("bear");
    Node saving = new Node() {
      @Override
      protected Handlers handlers() {
        return Handlers.of();
      }

      @Override
      protected void onStart() {
        save(record);
      }
    };
    try (Cluster cluster = Cluster.simulated(1)) {
      assertThatThrownBy(() -> cluster.start(() -> saving, "athens"))
          .hasMessageContaining("@JsonSerialize on OnField.v");
    }
  }

  @ParameterizedTest
  @CsvSource({"Twin", "Coded"})
  @DisplayName("Its twin of Jackson 3 next to it, or a codec for its class, says what is stored")
  void accepted(String name) throws Exception {
    assertThat(again(application.loadClass(name), "{\"v\":\"bear\"}"))
        .isEqualTo("{\"v\":\"bear\"}");
  }

  private static <T> String again(Class<T> type, String json) {
    ValueCodec<T> codec = ValueCodec.of(type);
    return codec.encode(codec.decode(json));
  }
}
