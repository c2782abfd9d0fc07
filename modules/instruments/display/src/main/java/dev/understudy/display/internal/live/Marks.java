package dev.understudy.display.internal.live;

import dev.understudy.cluster.live.Notice;
import dev.understudy.display.internal.live.Spans.Span;
import dev.understudy.display.internal.live.Story.Label;
import java.util.EnumSet;
import java.util.Set;

/** The notices on one row of a {@link Story}. Those that follow each other closely share a mark. */
final class Marks {
  private static final long MAX_GAP = FoldedAxis.SECOND / 4;

  record Mark(Label label, Tone tone) {
    static Mark of(Notice notice) {
      String whole = switch (notice.kind()) {
        case WRITTEN -> notice.label() + " writes";
        case GRANTED -> notice.label() + " holds the lease";
        default -> notice.label();
      };
      return new Mark(new Label(whole, notice.label()), toneOf(notice));
    }
  }

  final Spans<Mark> spans = new Spans<>();
  private final Set<Notice.Kind> kinds = EnumSet.noneOf(Notice.Kind.class);

  static Tone toneOf(Notice notice) {
    return switch (notice.kind()) {
      case WRITTEN, GRANTED -> Tone.PLAIN;
      case OVERWRITTEN, DROPPED -> Tone.HARM;
      case BACKUP, RESTORED, REFUSED, EXPIRED -> Tone.PROTECTION;
    };
  }

  void add(long at, Notice notice) {
    kinds.add(notice.kind());
    Mark mark = Mark.of(notice);
    if (!spans.isEmpty()
        && spans.last().state().equals(mark)
        && at - spans.last().to() < MAX_GAP) {
      spans.replaceLast(spans.last().until(Math.max(at, spans.last().to())));
    } else {
      spans.add(new Span<>(at, at, mark));
    }
  }

  /** Begins a mark that lasts until the next one, or until {@link #end}. */
  void begin(long at, Notice notice) {
    end(at);
    spans.add(new Span<>(at, Spans.OPEN, Mark.of(notice)));
  }

  void end(long at) {
    if (!spans.isEmpty() && spans.last().to() == Spans.OPEN) {
      spans.replaceLast(spans.last().until(Math.max(at, spans.last().from())));
    }
  }

  boolean has(Notice.Kind kind) {
    return kinds.contains(kind);
  }
}
