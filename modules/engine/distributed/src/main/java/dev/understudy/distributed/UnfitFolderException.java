package dev.understudy.distributed;

import dev.understudy.cluster.internal.StopCause;
import dev.understudy.distributed.Admission.Unfit.Membership;
import dev.understudy.distributed.internal.ProtocolName.Rebuild;
import dev.understudy.launch.Program;
import java.nio.file.Path;

/** The refusal of a member's folder, with its cause and the repair. */
final class UnfitFolderException extends IllegalArgumentException implements StopCause {
  private static final long serialVersionUID = 1;

  private static final String REBUILD =
      "If you have the right folder, put it back. To rebuild the member from the others, ";

  private final String problem;
  private final String command;
  private final boolean isReplaced;
  private final boolean isRemoved;

  UnfitFolderException(Path folder, String member, Rebuild rebuild, Admission.Unfit cause) {
    super(problem(folder, member, cause) + ". "
        + (isRemoval(cause) ? "To bring it back, call add" : REBUILD + "call replace")
        + " at a running member, and start this one on an empty folder (an EmbeddedMember with"
        + " joining())");
    isRemoved = isRemoval(cause);
    problem = problem(folder, member, cause);
    String arguments =
        member + " --data " + Program.quoted(folder.toAbsolutePath().getParent());
    isReplaced = rebuild == Rebuild.BY_OPERATOR && cause.membership == Membership.REPLACED;
    command = switch (rebuild) {
      case BY_OPERATOR -> commandOfOperator(cause, arguments);
      case BY_ITSELF ->
        "If you have the right folder, put it back. Otherwise move this one away, and start the"
            + " member again: it begins empty, and gets what the others have";
      case NEVER ->
        "This cluster cannot rebuild it: put the right folder back, or start a new cluster in"
            + " another folder";
    };
  }

  private static String commandOfOperator(Admission.Unfit cause, String arguments) {
    return switch (cause.membership) {
      case REMOVED -> "To bring it back, run: ./lab cluster add " + arguments;
      case REPLACED ->
        "Use its new folder. If it has none yet, move this one away and run: ./lab node "
            + arguments + "; or repeat ./lab cluster replace";
      case UNCHANGED -> REBUILD + "run: ./lab cluster replace " + arguments;
    };
  }

  private static String problem(Path folder, String member, Admission.Unfit cause) {
    return "the folder of " + member + " (" + folder + ") " + cause.getMessage();
  }

  private static boolean isRemoval(Admission.Unfit cause) {
    return cause.membership == Membership.REMOVED;
  }

  @Override
  public boolean isIntended() {
    return isRemoved;
  }

  /** The cause without the repair. */
  String problem() {
    return problem;
  }

  /** True if the member has another folder now. Then the repair is to start it. */
  boolean isReplaced() {
    return isReplaced;
  }

  /** The message for users of the command line. */
  String withCommand() {
    return problem + ". " + command;
  }
}
