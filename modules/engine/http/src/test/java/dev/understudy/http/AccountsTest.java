package dev.understudy.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.http.Accounts.Caller;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which callers are allowed, with a socket table that the test writes. */
@EnabledOnOs(OS.LINUX)
class AccountsTest {
  private static final InetSocketAddress CALLER =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 40_000);
  private static final InetSocketAddress SERVER =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 8001);
  private static final String HEADINGS = "  sl  local_address rem_address   st\n";

  @TempDir
  private Path folder;

  private static String row(InetSocketAddress from, InetSocketAddress to, String state, long uid) {
    return "   7: " + SocketTable.text(from, false) + " " + SocketTable.text(to, false) + " "
        + state + " 00000000:00000000 00:00000000 00000000  " + uid + "        0 1361 1 0\n";
  }

  private SocketTable table(String rows) throws IOException {
    Path file = Files.writeString(folder.resolve("tcp"), HEADINGS + rows);
    return new SocketTable(List.of(folder.resolve("no tcp6"), file));
  }

  private static Caller caller(String allowed, SocketTable table) {
    return Accounts.allowing(allowed, table)
        .callerAt(CALLER, SERVER)
        .toCompletableFuture()
        .join();
  }

  @ParameterizedTest
  @DisplayName("Root and the listed accounts are allowed, and only with an established socket")
  @CsvSource({
    "'',              01, 0,          true",
    "'',              01, 54321,      false",
    "'',              01, 4000000000, false",
    "'',              05, 0,          false",
    "'',              06, 0,          false",
    "54321,           01, 54321,      true",
    "'root, 54321',   01, 54321,      true",
    "54322,           01, 54321,      false",
    "54321,           05, 54321,      false",
    "*,               01, 54321,      true"
  })
  void allowed(String list, String state, long uid, boolean isAllowed) throws IOException {
    assertThat(caller(list, table(row(CALLER, SERVER, state, uid))).isAllowed())
        .isEqualTo(isAllowed);
  }

  @Test
  @DisplayName("Neither the server's end nor another connection of that port stands for the caller")
  void otherRows() throws IOException {
    String others = row(SERVER, CALLER, "01", 0)
        + row(CALLER, new InetSocketAddress(InetAddress.getLoopbackAddress(), 8002), "01", 0)
        + row(new InetSocketAddress("127.0.0.2", CALLER.getPort()), SERVER, "01", 0);
    assertThat(caller("", table(others)).isAllowed()).isFalse();
    assertThat(caller("", table(others + row(CALLER, SERVER, "01", 54_321))).refusal())
        .contains("UNDERSTUDY_ALLOW_USERS=54321");
  }

  @Test
  @DisplayName("A system that lists no sockets allows all; a table that cannot be read, nobody")
  void noTable() throws IOException {
    assertThat(caller("", new SocketTable(List.of(folder.resolve("none")))).isAllowed())
        .isTrue();
    assertThat(caller("", table("")).isAllowed()).isTrue();
    assertThatThrownBy(() -> caller("", new SocketTable(List.of(folder))))
        .hasCauseInstanceOf(IOException.class);
  }

  @ParameterizedTest
  @DisplayName("The uid that stands for all unmapped accounts is neither our own nor a listed one")
  @CsvSource({
    "0 0 4294967295,               65534, '',    65534, true",
    "65534 1000 1,                 65534, '',    65534, false",
    "0 1000 1;1 100000 65535,      65534, '',    65534, false",
    "'',                           65534, '',    65534, false",
    "1000 1000 1,                  1000,  65534, 65534, false",
    "1000 1000 1,                  1000,  '',    1000,  true",
    "65534 1000 1,                 65534, *,     65534, true"
  })
  void namespace(String map, long own, String list, long uid, boolean isAllowed)
      throws IOException {
    Path self = Files.createDirectory(folder.resolve("self"));
    Files.writeString(self.resolve("status"), "Uid:" + ("\t" + own).repeat(4));
    Files.writeString(self.resolve("uid_map"), map.replace(';', '\n'));
    Caller caller = Accounts.allowing(list, table(row(CALLER, SERVER, "01", uid)), folder)
        .callerAt(CALLER, SERVER)
        .toCompletableFuture()
        .join();
    assertThat(caller.isAllowed()).isEqualTo(isAllowed);
    assertThat(caller.refusal().contains("user namespace")).isEqualTo(!isAllowed);
  }

  @Test
  @DisplayName("A name that no account has is refused")
  void unknownName() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Accounts.allowing("root,no-such-account", SocketTable.ofThisMachine()))
        .withMessageContaining("UNDERSTUDY_ALLOW_USERS names 'no-such-account'");
  }

  @Test
  @DisplayName("The owner of a file is judged like a caller")
  void owner() {
    assertThat(Accounts.ofThisProcess().includeOwnerOf(folder)).isTrue();
    assertThat(new Accounts(uid -> false).includeOwnerOf(folder)).isFalse();
  }
}
