package dev.understudy.display.internal.live;

import dev.understudy.display.internal.live.Spans.Span;

/** When an alarm fired. */
public final class AlarmRow {
  enum Kind {
    SILENT,
    FIRES,
    UNCHECKED
  }

  /** One answer of an alarm, with the label of its bar and the words that follow its name. */
  public record State(Kind kind, String label, String words) {
    public static State firesWith(long number) {
      return new State(Kind.FIRES, String.valueOf(number), "fires: " + number);
    }

    public static State unchecked(String reason) {
      String words = "cannot be checked: " + reason;
      return new State(Kind.UNCHECKED, words, words);
    }
  }

  public static final State SILENT = new State(Kind.SILENT, "", "has stayed silent");
  public static final State FIRES = new State(Kind.FIRES, "fires", "fires");

  final Spans<State> states = new Spans<>();
  private boolean hasFired;
  private boolean wasUnchecked;

  AlarmRow(long at) {
    states.change(at, SILENT);
  }

  /** Returns false if at most a number or a reason has changed. */
  boolean set(State state, long at) {
    Span<State> before = states.last();
    hasFired |= state.kind() == Kind.FIRES;
    wasUnchecked |= state.kind() == Kind.UNCHECKED;
    if (state.kind() != before.state().kind()) {
      states.change(at, state);
      return true;
    }
    states.replaceLast(new Span<>(before.from(), Spans.OPEN, state));
    return false;
  }

  boolean isSilent() {
    return states.last().state().equals(SILENT);
  }

  boolean wasAlwaysSilent() {
    return !hasFired && !wasUnchecked;
  }

  /** What follows the alarm's name. */
  String inWords() {
    State state = states.last().state();
    if (state.equals(SILENT)) {
      String quiet = wasUnchecked ? "could not always be checked" : state.words();
      return hasFired ? "has fired, and ended" : quiet;
    }
    return (hasFired && state.kind() == Kind.UNCHECKED ? "has fired, and " : "") + state.words();
  }
}
