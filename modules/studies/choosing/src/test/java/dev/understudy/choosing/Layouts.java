package dev.understudy.choosing;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes design files from a short notation. */
final class Layouts {
  private static final Map<Character, String> ROLES =
      Map.of('P', "primary", 'S', "standby", 'W', "witness", 'L', "learner", 'H', "standby");

  private Layouts() {}

  /**
   * A design that may be down for a minute, and may lose nothing unless it is asynchronous.
   *
   * @param sites the members of each site, as in {@code P W / s W / L}: the first letter of the role,
   *     in lower case for a copy without a vote, and H for a standby that cannot be elected. The site after {@code //} is in another region
   * @param settings the replication, the decider, the fence, and optionally {@code minCopies}
   */
  static Design design(String sites, String settings, String survive) {
    List<String> members = new ArrayList<>();
    int site = 0;
    for (String word : sites.split(" +", -1)) {
      if (word.startsWith("/")) {
        site = word.equals("//") ? 3 : site + 1;
        continue;
      }
      char letter = word.charAt(0);
      members.add("{ \"name\": \"m%s\", \"site\": \"%s\", \"role\": \"%s\"%s }"
          .formatted(
              members.size(),
              "abcd".charAt(site),
              ROLES.get(Character.toUpperCase(letter)),
              (Character.isLowerCase(letter) ? ", \"votes\": false" : "")
                  + (letter == 'H' ? ", \"electable\": false" : "")));
    }
    String[] words = settings.split(" ", -1);
    String json = """
        { "name": "product",
          "objectives": { "rto": "1m", "rpo": "%s", "survive": "%s" },
          "sites": { "a": "home", "b": "home", "c": "home", "d": "abroad", "vault": "far" },
          "members": [%s],
          "replication": "%s", "minCopies": %s,
          "automaticFailover": { "decidedBy": "%s", "fence": "%s" },
          "gigabytes": 50, "decisionByPerson": "15m", "lastDrill": "2026-06-23",
          "detection": { "every": "5s", "timeout": "2s", "misses": 3 },
          "backups": [{ "every": "1m", "site": "vault", "restored": "2026-06-23" }] }
        """.formatted(
            words[0].equals("async") ? "1m" : "0",
            survive,
            String.join(", ", members),
            words[0],
            words.length > 3 ? words[3] : "1",
            words[1],
            words[2]);
    return Design.read(json.getBytes(StandardCharsets.UTF_8));
  }
}
