import dev.understudy.raft.StateMachine;
import java.util.*;

/** Feature flags. Every command answers with the names of those that are on. */
public class Flags implements StateMachine<Flags.Command, Set<String>, Set<String>> {
  public sealed interface Command {}
  public record Switch(String flag, boolean on) implements Command {}
  public record Enabled() implements Command {}

  private Set<String> enabled = new TreeSet<>();

  public Set<String> apply(Command command) {
    if (command instanceof Switch change && change.on()) {
      enabled.add(change.flag());
    } else if (command instanceof Switch change) {
      enabled.remove(change.flag());
    }
    return enabled;
  }

  public boolean isReadOnly(Command command) { return command instanceof Enabled; }
  public Set<String> snapshot() { return enabled; }
  public void restore(Set<String> state) { enabled = new TreeSet<>(state); }
}
