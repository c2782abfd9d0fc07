package dev.understudy.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.CookieManager;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("real-time")
@Timeout(600)
class NotebookEditorRealTimeTest {
  private static final String EDITED = ServedNotebook.TEXT.replace("= 3", "= 5");

  private final CookieManager cookies = new CookieManager();
  private final HttpClient client =
      HttpClient.newBuilder().cookieHandler(cookies).build();

  @AutoClose
  private ServedNotebook served;

  private String query;

  @BeforeEach
  void serve(@TempDir Path folder) throws Exception {
    served = ServedNotebook.in(folder);
    ask("GET", served.page().toString(), "");
    query = "?notebook=votes.ipynb&" + served.page().getQuery();
    query += "&version="
        + new JsonObject(ask("GET", "/api/file" + query, "").body()).getString("version");
  }

  private HttpResponse<String> ask(String method, String target, String body, String... header)
      throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(served.server().address().resolve(target))
        .method(method, HttpRequest.BodyPublishers.ofString(body));
    return client.send(
        (header.length == 0 ? request : request.headers(header)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Test
  @DisplayName("Nothing is run or saved without the token, for another site, or in another file")
  void guards() throws Exception {
    String wrongToken = query.replace("token=", "token=0");
    assertThat(ask("PUT", "/api/file" + wrongToken, EDITED).statusCode()).isEqualTo(401);
    String cookie = cookies.getCookieStore().getCookies().get(0).getValue();
    assertThat(ask("GET", "/api/file?notebook=votes.ipynb&token=" + cookie, "").statusCode())
        .as("any port of this host may have seen the cookie")
        .isEqualTo(401);
    assertThat(ask("GET", "/api/cells?notebook=votes.ipynb", "").statusCode()).isEqualTo(401);
    assertThat(ask("PUT", "/api/file" + query, EDITED, "Origin", "null").statusCode())
        .isEqualTo(403);
    assertThat(ask("PUT", "/api/file" + query.replace("votes", "other"), EDITED).statusCode())
        .isEqualTo(404);
    assertThat(served.file()).hasContent(ServedNotebook.TEXT);
    assertThat(ask("GET", "/votes.html", "").body())
        .contains("Votes")
        .doesNotContain(served.page().getQuery().replace("token=", ""));
  }

  @Test
  @DisplayName("Only a whole notebook is saved, and only over the version that was opened")
  void saving() throws Exception {
    assertThat(ask("PUT", "/api/file" + query, EDITED.substring(0, 99)).body())
        .contains("not JSON");
    assertThat(ask("PUT", "/api/file" + query, EDITED).statusCode()).isEqualTo(200);
    assertThat(ask("PUT", "/api/file" + query, ServedNotebook.TEXT).body())
        .contains("has changed on disk");
    assertThat(Files.readString(served.file())).contains("nodes = 5");
  }
}
