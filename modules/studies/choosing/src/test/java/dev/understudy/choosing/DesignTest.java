package dev.understudy.choosing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DesignTest {
  @ParameterizedTest(name = "{1}")
  @DisplayName("A complaint names the line, the field and what is expected")
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
          "replication" -> "replicaton"  | line 10: the design has no field 'replicaton', only name, objectives, sites,
          "quorum" -> "quorom"           | line 10: 'replication' is 'quorom' and has to be one of async, semi-sync, quorum, sync, in-sync
          "primary" -> "primary", "votes": 0 | line 6: 'votes' has to be true or false
          quorum -> in-sync ; "automaticFailover": { "decidedBy": "majority", "fence": "epoch" }, -> ~~ | line 10: in-sync needs voters
          "rto": "1m" -> "rto": "1 min"  | line 3: 'rto' has to be a time such as "30s", with ms, s, m, h or d, or "0"
          "rto": "1m" -> "rto": "0"      | line 3: 'rto' has to be a time from 1 ms to 365 days
          "rto": "1m", -> ~~             | line 3: objectives lacks 'rto', which is a time such as "30s"
          "5s" -> "5h"                   | line 12: 'every' has to be a time from 10 ms to 1 h
          "misses": 3 -> "misses": 0     | line 12: 'misses' has to be a whole number from 1 to 1000
          "misses": 3 -> "misses": 1.5   | line 12: 'misses' has to be a whole number from 1 to 1000
          50 -> 50000000000000000000000  | line 11: 'gigabytes' has to be a whole number from 1 to 1000000
          "patras", "role" -> "patra", "role" | line 7: 'site' is 'patra' and has to be one of 'sites': piraeus, patras, volos, dublin
          "epoch" -> "epoch", "site": "volos" | line 13: 'site' places a single observer, but a majority
          "majority" -> "observer", "site": "x" | line 13: 'site' is 'x' and has to be one of 'sites'
          50 -> 50.5                     | line 11: 'gigabytes' has to be a whole number
          50 -> "50.5"                   | line 11: 'gigabytes' has to be a whole number
          50 -> "fifty"                  | line 11: 'gigabytes' has to be a whole number
          50 -> "50.000"                 | line 11: 'gigabytes' has to be a whole number
          50 -> 1e999999999              | line 11: 'gigabytes' has to be a whole number
          50 -> true                     | line 11: 'gigabytes' has to be a whole number
          "primary" -> "primary", "votes": "maybe" | line 6: 'votes' has to be true or false
          "rto": "1m" -> "rto": "1M"     | line 3: 'rto' has to be a time with m for minutes or d for days
          "rto": "1m" -> "rto": "1.5m"   | line 3: 'rto' has to be a time such as
          "rto": "1m" -> "rto": "60"     | line 3: 'rto' has to be a time such as
          "misses": 3 -> "misses": 3, "Misses": 4 | line 12: detection has 'misses' twice
          "byzantium" -> "athens"        | line 7: there are two members with the name 'athens'
          "primary" -> "standby"         | line 5: 'members' has to contain one member with the role primary, and has 0
          "restored": "2026-06-23" -> "restored": "June" | line 16: 'restored' has to be a day such as "2026-03-31", or "never"
          "backups": [ -> "backups": 3, "x": [ | line 16: the design has no field 'x'
          [{ "every" -> { "every"        | line 16: this is no JSON
          "gigabytes" -> "name"          | line 11: this is no JSON: Duplicate Object property
          """)
  void complains(String change, String complaint) {
    assertThatThrownBy(() -> Changed.design(Example.PAYMENTS, change.replace("~~", "")))
        .isInstanceOf(WrongDesignException.class)
        .hasMessageStartingWith(complaint);
  }

  @ParameterizedTest(name = "{0}")
  @DisplayName("A spelling that has only one meaning gives the same design")
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
          "standby" -> "STANDBY" ; "epoch" -> " Epoch " | 50 -> 50
          "quorum" -> "SEMI_SYNC"                       | "quorum" -> "semi-sync"
          "quorum" -> "In Sync"                         | "quorum" -> "in-sync"
          50 -> "50" ; "misses": 3 -> "misses": 3.0     | 50 -> 50
          50 -> " 50.0" ; "misses": 3 -> "Misses": 3e0  | 50 -> 50
          "primary" -> "primary", "votes": "TRUE"       | 50 -> 50
          "volos", "role" -> "volos", "votes": "false", "role" | "volos", "role" -> "volos", "votes": false, "role"
          "5s" -> "5 S" ; "2s" -> "2.0s" ; "0" -> 0.0   | 50 -> 50
          "2026-06-23" -> "Never"                       | "2026-06-23" -> "never"
          "patras", "role" -> "Patras", "role"          | 50 -> 50
          "volos": "greece" -> "volos": "Greece "       | 50 -> 50
          """)
  void spellings(String typed, String plain) {
    assertThat(Changed.design(Example.PAYMENTS, typed))
        .isEqualTo(Changed.design(Example.PAYMENTS, plain));
  }

  @Test
  @DisplayName("A file may have a byte-order mark and CRLF, and another encoding is refused")
  void anyEditor() {
    String json = Example.PAYMENTS.json(Changed.TODAY);
    Design plain = Design.read(json.getBytes(StandardCharsets.UTF_8));
    String windows = "\uFEFF" + json.replace("\n", "\r\n");
    assertThat(Design.read(windows.getBytes(StandardCharsets.UTF_8))).isEqualTo(plain);
    String french = json.replaceFirst("\"name\": \"", "$0é");
    for (String other : List.of("UTF-16", "UTF-16LE", "windows-1252")) {
      assertThatThrownBy(() -> Design.read(french.getBytes(Charset.forName(other))))
          .isInstanceOf(WrongDesignException.class)
          .hasMessageContaining("save it with the encoding UTF-8");
    }
  }
}
