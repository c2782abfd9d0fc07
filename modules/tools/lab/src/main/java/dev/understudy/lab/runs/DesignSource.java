package dev.understudy.lab.runs;

import dev.understudy.election.BullyNode;
import dev.understudy.lab.cli.Choice;
import dev.understudy.lab.cli.DesignOptions;
import dev.understudy.raft.RaftNode;
import java.util.stream.Collectors;

/** A design of the command line as Java statements that declare it as {@code design}. */
final class DesignSource {
  private static final String UNION = """
      new Merge((one, other) ->
          String.join(",", new java.util.TreeSet<>(java.util.List.of((one + other).split(",")))) + ",")""";

  private DesignSource() {}

  static String of(Choice choice) {
    return switch (choice) {
      case Choice.Led led -> led(led);
      case Choice.Leaderless leaderless -> leaderless(leaderless);
    };
  }

  private static String led(Choice.Led led) {
    Class<?> election = led.election() == Choice.Election.BULLY ? BullyNode.class : RaftNode.class;
    return """
        import %s;
        import dev.understudy.replication.Mode;
        var design = Blueprint.of(Mode.%s, () -> new %s(Duration.ofMillis(%s))).fencedBy(%s)%s;""".formatted(
        election.getName(),
        led.mode().name(),
        election.getSimpleName(),
        DesignOptions.TIMEOUT.toMillis(),
        led.fences().stream().map(fence -> "FenceKind." + fence).collect(Collectors.joining(", ")),
        led.fallback()
            .timeout()
            .map(time -> ".withFallbackAfter(Duration.ofMillis(" + time.toMillis() + "))")
            .orElse(""));
  }

  private static String leaderless(Choice.Leaderless choice) {
    String conflicts = switch (choice.conflicts()) {
      case WALL_CLOCK -> "LastWriterWins.BY_WALL_CLOCK";
      case HYBRID_CLOCK -> "LastWriterWins.BY_HYBRID_CLOCK";
      case SIBLINGS -> "new Siblings()";
      case UNION -> UNION;
    };
    return "import dev.understudy.activeactive.ConflictStrategy.*;\nvar design = Blueprint.activeActive("
        + conflicts + ");";
  }
}
