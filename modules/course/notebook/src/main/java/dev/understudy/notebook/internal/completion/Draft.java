package dev.understudy.notebook.internal.completion;

import dev.understudy.notebook.internal.shell.CellParser;
import dev.understudy.notebook.internal.shell.CellParser.Part;
import dev.understudy.notebook.internal.source.JavaText;
import java.util.List;
import jdk.jshell.JShell;
import jdk.jshell.Snippet.Kind;

/**
 * Turns the cell that is being typed into a Java file, together with the declarations of the cells
 * that have run. JShell itself looks at one snippet only, and leaves out protected members.
 */
public final class Draft {
  /** Stands in the file for the name at the cursor. */
  static final String CURSOR = "$cursor";

  private final JShell shell;
  private final CellParser parser;

  public Draft(JShell shell, CellParser parser) {
    this.shell = shell;
    this.parser = parser;
  }

  /** What can stand in place of the name that begins at this position of the cell. */
  public VisibleNames namesAt(String cell, int start) {
    String before = cell.substring(0, start);
    String head = before + CURSOR + (before.endsWith("::") ? "" : "()");
    List<Part> parts = parser.parts(head);
    Part last = parts.get(parts.size() - 1);
    String current = finished(last.source(), cell.substring(start));
    if (last.kind() == Kind.TYPE_DECL || last.kind() == Kind.METHOD) {
      current = "class $Local {" + current + "}"; // local, so that it sees the cell's variables
    }
    String file = file(parts.subList(0, parts.size() - 1), current);
    return VisibleNames.find(parser.task(file, error -> {}));
  }

  /** Ends the innermost block at the cursor. What follows that block may declare more members. */
  private static String finished(String head, String rest) {
    String closers = JavaText.closers(head);
    int blockEnd = closers.indexOf('}') + 1;
    if (blockEnd == 0) {
      return head + closers;
    }
    String code = head + closers.substring(0, blockEnd) + JavaText.afterBlock(rest);
    return code + JavaText.closers(code);
  }

  /** The cell's declarations come first, because the compiler keeps the first of two. */
  private String file(List<Part> above, String current) {
    StringBuilder imports = new StringBuilder();
    StringBuilder members = new StringBuilder();
    StringBuilder statements = new StringBuilder();
    for (Part part : above) {
      switch (part.kind()) {
        case IMPORT -> imports.append(part.source());
        case TYPE_DECL, METHOD -> members.append(member(part.source()));
        default -> statements.append(part.source());
      }
    }
    shell.imports().forEach(one -> imports.append(one.source()).append('\n'));
    shell.types().forEach(type -> members.append(member(type.source())));
    shell.methods().forEach(method -> members.append(member(method.source())));
    shell
        .variables()
        .filter(variable -> !variable.typeName().matches(".*(<anonymous |&).*")) // no Java syntax
        .forEach(variable -> members.append(member(variable.typeName() + " " + variable.name())));
    return "%s\nclass $Cells {%s void $run() {%s\n%s}}"
        .formatted(imports, members, statements, current);
  }

  private static String member(String declaration) {
    return "static " + declaration + "\n;";
  }
}
