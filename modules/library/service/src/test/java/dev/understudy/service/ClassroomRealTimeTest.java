package dev.understudy.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.distributed.MemberProcess;
import dev.understudy.distributed.Tls;
import dev.understudy.http.GuardedServer;
import dev.understudy.raft.RaftMessage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(600)
class ClassroomRealTimeTest {
  @TempDir
  private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"b", "b=", "a=127.0.0.2", "b=127.0.0.1", "B=127.0.0.2", "tls=127.0.0.2"})
  @DisplayName("A wrong list of laptops leaves no file behind")
  void wrongList(String second) {
    assertThatThrownBy(() ->
            Classroom.prepare(folder, List.of("a=127.0.0.1", second), LocalCluster.TIMEOUT, "raft"))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  @Tag("thorough")
  @DisplayName("A student's member obeys the teacher, not the student, and answers no stranger")
  void onlyTheTeacher() throws Exception {
    ClusterFile list = ClusterFile.local("raft", Duration.ofSeconds(1), List.of("a", "b"), 0);
    List<String> laptops =
        list.members().entrySet().stream().map(Object::toString).toList();
    Path teacher = folder.resolve("class");
    Path student =
        Classroom.prepare(teacher, laptops, LocalCluster.TIMEOUT, "raft").handout();
    Classroom.prepare(teacher, laptops, LocalCluster.TIMEOUT, "raft"); // keeps the certificates
    Path own = Files.createDirectory(student.resolve("b"));
    Vertx vertx = GuardedServer.smallVertx();
    try (Cluster cluster = Cluster.local()) {
      new MemberHttp(JoinOptions.member("b", list, own, RaftMessage.class).with(Tls.in(student)))
          .onOrder("/echo", Future::succeededFuture)
          .open(new MemberProcess.Running(cluster, vertx, () -> null));
      assertThat(order(teacher)).contains("hello");
      assertThatThrownBy(() -> order(student)).hasMessageContaining("only the operator");

      HttpFile file = HttpFile.read(own).orElseThrow();
      Path tls = student.resolve("tls");
      var options = new HttpClientOptions().setSsl(true).setTrustOptions(Certificates.trusted(tls));
      assertThatThrownBy(() -> statusWithToken(vertx, options, file));
      assertThat(statusWithToken(vertx, options.setKeyCertOptions(Certificates.own(tls)), file))
          .isEqualTo(403);

      Classroom.prepare(folder.resolve("other"), laptops, LocalCluster.TIMEOUT, "raft");
      assertThatThrownBy(() -> order(folder.resolve("other"))).hasMessageContaining("certificates");
    } finally {
      vertx.close().await();
    }
    assertThat(order(teacher)).isEmpty();
  }

  private static Optional<String> order(Path data) {
    return OperatorClient.ask(data, "b", "/echo", "hello", Duration.ofMinutes(2));
  }

  private static int statusWithToken(Vertx vertx, HttpClientOptions options, HttpFile file) {
    var client = vertx.createHttpClient(options);
    return client
        .request(new RequestOptions()
            .setMethod(HttpMethod.POST)
            .setAbsoluteURI(file.url() + "/operator/echo")
            .putHeader("Authorization", "Bearer " + file.token()))
        .compose(request -> request.send().map(response -> response.statusCode()))
        .eventually(client::close)
        .await();
  }
}
