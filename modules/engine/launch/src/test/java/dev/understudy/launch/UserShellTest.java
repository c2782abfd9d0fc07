package dev.understudy.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class UserShellTest {
  @Test
  @DisplayName("On Windows a path needs no quotes for its backslashes, and never gets single ones")
  void quoted() {
    assertThat(UserShell.WINDOWS.quoted(".lab\\demo")).isEqualTo(".lab\\demo");
    assertThat(UserShell.WINDOWS.quoted("Pat's & co\\a")).isEqualTo("\"Pat's & co\\a\"");
    assertThat(UserShell.WINDOWS.quoted("my data\\")).isEqualTo("\"my data\\\\\"");
    assertThat(UserShell.POSIX.quoted("a\\b")).isEqualTo("'a\\b'");
  }

  @Test
  @DisplayName("The script is renamed where it is a command, and not in a path")
  void fitted() {
    String paths = " ../lab ./lab/x ./labs ./lab.cmd";
    assertThat(UserShell.WINDOWS.fitted("./lab sim (./lab zoo), './mvnw verify' or ./lab" + paths))
        .isEqualTo(".\\lab.cmd sim (.\\lab.cmd zoo), '.\\mvnw.cmd verify' or .\\lab.cmd" + paths);
    assertThat(UserShell.POSIX.fitted("./lab sim")).isEqualTo("./lab sim");
  }
}
