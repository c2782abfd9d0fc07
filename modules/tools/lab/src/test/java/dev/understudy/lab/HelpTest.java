package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.cli.Exit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class HelpTest extends InEmptyProject {
  private static Stream<CommandLine> walk(CommandLine line) {
    return Stream.concat(
        Stream.of(line), line.getSubcommands().values().stream().flatMap(HelpTest::walk));
  }

  @Test
  @DisplayName("Every command and subcommand answers --help with its own usage and a description")
  void everyCommand() {
    List<CommandSpec> all =
        walk(lab.commands(List.of()).line()).map(CommandLine::getCommandSpec).toList();
    assertThat(all).extracting(command -> command.qualifiedName()).contains("lab cluster start");
    assertThat(all).allSatisfy(command -> {
      String name = command.qualifiedName();
      var result =
          lab.call(List.of(), (name + " --help").substring("lab ".length()).split(" "));
      assertThat(result.out()).startsWith("Usage: " + name + " ");
      assertThat(result.err()).as(name).isEmpty();
      assertThat(result.status()).as(name).isEqualTo(Exit.HOLDS);
      assertThat(command.usageMessage().description()).as(name).isNotEmpty();
    });
  }

  @Test
  @DisplayName("The overview fits on a screen, with one line for each command")
  void overview() {
    List<String> lines = lab.call("--help").out().lines().toList();
    assertThat(lines).hasSizeLessThanOrEqualTo(40).allMatch(line -> line.length() <= 80);
    for (String name : lab.commands(List.of()).line().getSubcommands().keySet()) {
      assertThat(lines).filteredOn(line -> line.contains("  " + name + "  ")).hasSize(1);
    }
    assertThat(lab.call("--version").out()).startsWith("Understudy ");
  }
}
