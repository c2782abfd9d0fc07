package dev.understudy.lab;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("checks")
class SocketsPackagesTest {
  private static final String FRONT = "dev.understudy.sockets";

  @Test
  @Tag("thorough")
  @DisplayName("The five parts of sockets use each other in one direction, and not their front")
  void directions() {
    var parts = layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("front")
        .definedBy(FRONT);
    for (String part : new String[] {"traffic", "tcp", "agent", "process", "search"}) {
      parts = parts.layer(part).definedBy(FRONT + ".internal." + part);
    }
    parts
        .whereLayer("traffic")
        .mayNotAccessAnyLayer()
        .whereLayer("tcp")
        .mayOnlyAccessLayers("traffic")
        .whereLayer("agent")
        .mayOnlyAccessLayers("traffic")
        .whereLayer("process")
        .mayOnlyAccessLayers("traffic", "agent")
        .whereLayer("search")
        .mayOnlyAccessLayers("traffic", "agent")
        // Users name WorldChaos.Mishap, so it cannot be internal.
        .ignoreDependency(resideInAPackage("..search"), simpleName("Mishap"))
        .check(ArchitectureTest.MAIN);
  }
}
