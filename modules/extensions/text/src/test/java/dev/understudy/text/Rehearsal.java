package dev.understudy.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.text.SharedText.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Three people edit one text, each in a replica of their own. In each round they are cut off from
 * each other, each deletes something and types a word at the same place, and then they merge.
 */
final class Rehearsal {
  private static final int ROUNDS = 4;
  private static final List<String> WORDS = List.of("milk", "😀rice😀", "fish", "été");

  private final Random random;
  private final List<SharedText> texts;
  private final List<String> words = new ArrayList<>(); // of this round

  private Rehearsal(Function<String, SharedText> newText, long seed) {
    random = new Random(seed);
    texts = Stream.of("athens", "byzantium", "cyrene").map(newText).toList();
  }

  /** Fails with the number of a promise if the run with this seed breaks it. */
  static void run(Function<String, SharedText> newText, long seed) {
    Rehearsal rehearsal = new Rehearsal(newText, seed);
    for (int round = 0; round < ROUNDS; round++) {
      rehearsal.playRound("seed " + seed + ", round " + round);
    }
  }

  private void playRound(String when) {
    int place = random.nextInt(texts.get(0).toString().length() + 1);
    words.clear();
    List<List<Operation>> operations =
        texts.stream().map(text -> edit(text, place)).toList();
    for (SharedText text : texts) {
      operations.forEach(text::merge);
    }
    String merged = texts.get(0).toString();
    assertThat(merged.codePoints().map(Character::getType))
        .as("T6 a surrogate pair is not split, " + when)
        .doesNotContain((int) Character.SURROGATE);
    assertThat(texts).as("T1 the replicas are equal, " + when).allSatisfy(text -> {
      assertThat(text).hasToString(merged);
    });
    assertThat(words).as("T4 each word is in one piece, " + when).allSatisfy(word -> {
      assertThat(merged).contains(word);
    });
  }

  /** Deletes some characters behind the place, and types a word there, forwards or backwards. */
  private List<Operation> edit(SharedText text, int place) {
    List<Operation> operations = new ArrayList<>();
    String word = WORDS.get(random.nextInt(WORDS.size()));
    int length = random.nextInt(Math.min(3, text.toString().length() - place) + 1);
    boolean isForwards = random.nextBoolean();
    try {
      operations.addAll(text.delete(place, length));
      int[] characters = word.codePoints().toArray();
      for (int i = 0, typed = 0; i < characters.length; i++) {
        int next = characters[isForwards ? i : characters.length - 1 - i];
        operations.addAll(text.insert(place + typed, Character.toString(next)));
        typed += isForwards ? Character.charCount(next) : 0;
      }
      words.add(word);
    } catch (IllegalArgumentException insidePair) {
      assertThat(operations).isEmpty();
    }
    return operations;
  }
}
