package dev.understudy.notebook.site;

import dev.understudy.notebook.JavaColors;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;

/** The blocks between the empty lines of a cell, by what they declare: Drive, Drive.onSync. */
final class NamedCode {
  private static final Pattern DECLARED =
      Pattern.compile("(?<=class )\\w+|\\w+(?=\\([^()]*\\) \\{)");

  private record Block(String text, String outer, List<String> members) {}

  private final List<Block> blocks = new ArrayList<>();
  private final Set<String> names = new LinkedHashSet<>();

  NamedCode(String source) {
    String outer = "";
    for (String text : source.split("\n\n+", -1)) {
      List<String> declared =
          DECLARED.matcher(text).results().map(MatchResult::group).toList();
      boolean isInside = text.startsWith(" ");
      outer = isInside ? outer : declared.stream().findFirst().orElse("");
      if (!outer.isEmpty()) {
        List<String> members =
            declared.stream().skip(isInside ? 0 : 1).map((outer + ".")::concat).toList();
        blocks.add(new Block(text, outer, members));
        names.add(outer);
        names.addAll(members);
      }
    }
  }

  Set<String> names() {
    return names;
  }

  /** The blocks with these names, in the order of the cell. */
  String of(List<String> wanted) {
    List<String> chosen = new ArrayList<>();
    for (Block block : blocks) {
      if (wanted.contains(block.outer())) {
        chosen.add(block.text());
      } else if (block.members().stream().anyMatch(wanted::contains)) {
        String place = "// in " + block.outer() + "\n";
        boolean isFirst = chosen.stream().noneMatch(it -> it.startsWith(place));
        String text = block.text().replaceFirst("^\\S.*\n", "").replaceFirst("\n}\\s*$", "");
        boolean isCut = text.split("\\{", -1).length > text.split("}", -1).length;
        chosen.add((isFirst ? place : "") + text.stripIndent() + (isCut ? "\n  …" : ""));
      }
    }
    return String.join("\n\n", chosen);
  }

  static Element html(String code) {
    return new Element("pre").addClass("code").html(JavaColors.html(code));
  }
}
