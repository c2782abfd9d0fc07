package dev.understudy.display.internal.live;

import dev.understudy.display.internal.live.Story.News;
import dev.understudy.display.internal.markup.Text;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/** The latest news of a {@link Story}. */
final class Newsreel {
  private static final int MAX_WIDTH = 100; // in ems

  private record Item(long at, String text, long term, boolean isBad, long count) {}

  private final Deque<Item> items = new ArrayDeque<>();
  private long forgottenUntil;

  /** The term follows the text, unless it is 0. */
  void add(long at, String text, long term, boolean isBad) {
    items.add(new Item(at, shortened(text), term, isBad, 1));
    if (items.size() > Spans.MAX) {
      forgottenUntil = items.remove().at();
    }
  }

  /** Counts a repetition of the last news, so that it does not push out the others. */
  void addOrCount(long at, String text, boolean isBad) {
    if (!items.isEmpty() && items.getLast().text().equals(shortened(text))) {
      Item last = items.removeLast();
      items.add(new Item(last.at(), last.text(), 0, isBad, last.count() + 1));
    } else {
      add(at, text, 0, isBad);
    }
  }

  /** Terms get their words only now, because nodes may say late what they call them. */
  List<News> all(Function<Long, String> termInWords) {
    List<News> news = new ArrayList<>();
    for (Item item : items) {
      String times = item.count() == 1 ? "" : " (" + item.count() + " times)";
      news.add(
          new News(item.at(), item.text() + termInWords.apply(item.term()) + times, item.isBad()));
    }
    return news;
  }

  long lastAt() {
    return items.isEmpty() ? 0 : items.getLast().at();
  }

  long forgottenUntil() {
    return forgottenUntil;
  }

  static String shortened(String text) {
    return Text.oneLine(Text.cut(text, 1, MAX_WIDTH));
  }
}
