package shop;

import dev.understudy.embedded.EmbeddedMember;
import dev.understudy.embedded.MemberBuilder;
import java.nio.file.Path;
import java.util.Map;

/** The settings of one instance. The README lists their environment variables. */
public record Settings(
    MemberBuilder member, String httpHost, int httpPort, Database database, Path backups) {

  public static Settings of(Map<String, String> variables) {
    String name = required(variables, "SHOP_NAME");
    Path data = Path.of(required(variables, "SHOP_DATA"));
    MemberBuilder member = EmbeddedMember.inCluster("shop")
        .members(required(variables, "SHOP_MEMBERS"))
        .name(name)
        .folder(data.resolve(name))
        .operator(required(variables, "SHOP_SECRET"));
    return new Settings(
        variables.containsKey("SHOP_TLS") ? member.tls(Path.of(variables.get("SHOP_TLS"))) : member,
        variables.getOrDefault("SHOP_HTTP_HOST", "127.0.0.1"),
        Integer.parseInt(required(variables, "SHOP_HTTP_PORT")),
        new Database(required(variables, "SHOP_DATABASE")),
        data.resolve("backups"));
  }

  private static String required(Map<String, String> variables, String name) {
    String value = variables.getOrDefault(name, "");
    if (value.isBlank()) {
      throw new IllegalArgumentException("the variable " + name + " is not set: the README lists all");
    }
    return value;
  }
}
