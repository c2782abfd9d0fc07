package dev.understudy.display.internal.markup;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The colours of the roles in one picture. Those that the {@link Palette} knows have the same colour
 * in every picture. The others, such as head and tail, take the colours that are left.
 */
public final class RoleColours {
  /** Each has a look of its own in grey print. */
  private static final List<String> FOR_OWN_ROLES = List.of(
      Palette.GREEN,
      Palette.BLUE,
      Palette.PURPLE,
      Palette.VIOLET,
      Palette.INK,
      Palette.SKY,
      Palette.VERMILLION);

  private final Map<String, String> own = new LinkedHashMap<>();

  /** Takes all roles of the picture, in the order in which they first appear; "" is no role. */
  public RoleColours(Collection<String> roles) {
    List<String> free = new ArrayList<>(FOR_OWN_ROLES);
    roles.stream().filter(role -> !isOwn(role)).map(Palette::role).forEach(free::remove);
    roles.stream()
        .filter(role -> isOwn(role) && !role.isEmpty())
        .distinct()
        .forEach(role -> own.put(role, free.get(own.size() % free.size())));
  }

  /** True if the course does not know what this role means. */
  public static boolean isOwn(String role) {
    return Palette.role(role).equals(Palette.GREEN);
  }

  /** Among several roles of one's own, a node without a role is grey. */
  public String of(String role) {
    return own.getOrDefault(
        role, isOwn(role) && own.size() > 1 ? Palette.PALE : Palette.role(role));
  }
}
