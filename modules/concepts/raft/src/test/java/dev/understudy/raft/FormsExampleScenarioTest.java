package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.TypeRules;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.internal.CodecAccess;
import dev.understudy.forms.internal.Doubts;
import dev.understudy.forms.internal.FormCatalog;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Plays the example in the description of {@code dev.understudy.cluster.internal.forms}. */
@SuppressWarnings({"SameNameButDifferent", "UnusedVariable"}) // rules are found by their type
class FormsExampleScenarioTest {
  /** Answers with the command as it has read it. */
  private abstract static class Echo<T> implements StateMachine<T, String, String> {
    private String last = "";

    @Override
    public String apply(T order) {
      last = order.toString();
      return last;
    }

    @Override
    public String snapshot() {
      return last;
    }

    @Override
    public void restore(String state) {
      last = state;
    }
  }

  private static final class A extends Echo<A.Order> {
    sealed interface Order {}

    record Add(int books) implements Order {}

    record Lend(int books) implements Order {}
  }

  private static final class B extends Echo<B.Order> {
    sealed interface Order {}

    record Add(int books) implements Order {}

    record Borrow(int books, int days) implements Order {}
  }

  private static final class C extends Echo<B.Order> {
    record OldLend(int books) {}

    static final TypeRules TYPES = TypeRules.defaults()
        .upgrade(OldLend.class, B.Borrow.class, old -> new B.Borrow(old.books(), 14));
  }

  private static final class D extends Echo<B.Order> {
    record LendV1(int books) {}

    static final TypeRules TYPES = TypeRules.defaults()
        .upgrade(LendV1.class, B.Borrow.class, old -> new B.Borrow(old.books(), 14));
  }

  private static final String NO_CASE = "Order has no case Lend";

  @AutoClose
  private final OldFolder folder = new OldFolder();

  @Test
  @DisplayName("A new upgrade must take a type of the release before; a renamed copy is not new")
  void doubts() {
    assertThat(between(A.class, B.class)).singleElement().asString().startsWith(NO_CASE);
    assertThat(between(A.class, C.class)).isEmpty();
    assertThat(between(B.class, C.class))
        .singleElement()
        .asString()
        .contains("is new, and is for no type of the last release");
    assertThat(between(C.class, D.class)).isEmpty();
  }

  @Test
  @DisplayName("A late rule answers the open doubt, and converts only the case that it is for")
  void lateRule() {
    folder.ran(new A()).ran(new B());
    folder.start(new B());
    folder.start(new C());
    assertThat(submit(new A.Lend(2))).isEqualTo(new B.Borrow(2, 14).toString());
    assertThat(submit(new A.Add(2))).isEqualTo(new B.Add(2).toString());
  }

  @Test
  @DisplayName("The doubt of the newer release refuses a rollback")
  void rollback() {
    folder.ran(new A()).ran(new B());
    assertThatThrownBy(() -> folder.start(new A()))
        .hasMessageContaining("the newer release had this doubt: " + NO_CASE);
  }

  private String submit(A.Order order) {
    return folder.submit(A.class, order);
  }

  private static List<String> between(Class<?> earlier, Class<?> later) {
    List<String> was =
        List.of(ValueCodec.ofArgument(earlier, StateMachine.class, 0).form());
    ValueCodec<?> is = ValueCodec.ofArgument(later, StateMachine.class, 0);
    return new Doubts(new FormCatalog(List.of(CodecAccess.of(is)), was), was, List.of(is.form()))
        .find();
  }
}
