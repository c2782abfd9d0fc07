package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * The commands of the last release are still there, and so are the classes that its API.md linked.
 * A line of {@code members.txt} has a class and its members, and one of {@code flags.txt} a command
 * and its flags. {@code records.txt} has the {@link RecordNames} of its messages and stored records.
 * For a release, {@code -Dunderstudy.released.update=true} replaces the lists.
 */
@Tag("checks")
class ReleasedApiTest {
  private static final Path RELEASED = Path.of("src/test/resources/released");

  @BeforeAll
  static void update(@TempDir Path project) throws IOException {
    if (Boolean.getBoolean("understudy.released.update")) {
      Stream<String> members = ApiPage.classes().stream()
          .map(ApiPage::type)
          .flatMap(ApiPage::withNested)
          .filter(ReleasedApiTest::isApi)
          .sorted(Comparator.comparing(Class::getName))
          .map(ReleasedApiTest::line);
      CommandLine lab = new CommandLineOnTrial(project).commands(List.of()).line("help", "all");
      Files.write(RELEASED.resolve("members.txt"), members.toList());
      Files.write(RELEASED.resolve("flags.txt"), lines(lab).distinct().sorted().toList());
      Files.write(RELEASED.resolve("records.txt"), RecordNames.inUse(ArchitectureTest.MAIN));
    }
  }

  @Test
  @DisplayName(
      "Each released message and stored record has its name, its family and its components")
  void records() throws IOException {
    assertThat(renamed(Files.readAllLines(RELEASED.resolve("records.txt"))))
        .as("members of the last release send these, and its folders hold them: keep the names")
        .isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("Messages and stored records are found, and each kind of renaming is noticed")
  void renamingIsNoticed() {
    List<String> kept = List.of(
        "blueprint StandInReplica$Nomination:",
        "fencing Fence$Stop of Fence: leader epoch",
        "replication LogReplica$Epoch: number leader");
    List<String> lost = List.of(
        "blueprint Understudy$Nomination:",
        "fencing Fence$Stop: leader epoch",
        "replication LogReplica$Epoch: number master");
    assertThat(RecordNames.inUse(ArchitectureTest.MAIN)).containsAll(kept);
    assertThat(renamed(kept)).isEmpty();
    assertThat(renamed(lost)).isEqualTo(lost);
  }

  private static List<String> renamed(List<String> released) {
    List<String> today = RecordNames.lines(ArchitectureTest.MAIN.stream()).toList();
    return released.stream()
        .filter(old -> today.stream().noneMatch(line -> RecordNames.keeps(line, old)))
        .toList();
  }

  @Test
  @DisplayName("No released class or member has disappeared")
  void members() throws IOException {
    assertThat(Files.readAllLines(RELEASED.resolve("members.txt")))
        .isNotEmpty()
        .flatMap(ReleasedApiTest::missing)
        .as("keep these, or write the upgrade step in CHANGELOG.md and take them off the list")
        .isEmpty();
  }

  @Test
  @DisplayName("It is noticed if a class or member is gone, is hidden or has another type")
  void lossesAreNoticed() {
    assertThat(missing("backup.Gone; new()")).containsExactly("backup.Gone");
    assertThat(missing("backup.Chunks")).containsExactly("backup.Chunks");
    assertThat(missing("backup.Job; plain() backup.Job; plain() void; checkNotCancelled() void"))
        .containsExactly("backup.Job plain() void", "backup.Job checkNotCancelled() void");
  }

  @Test
  @DisplayName("A package named internal is promised to nobody, and no promised signature uses one")
  void internal() {
    assertThat(List.of("sim.internal", "sim.internal.time", "lab", "lab.cli"))
        .noneMatch(name -> isPromised("dev.understudy." + name));
    assertThat(List.of("sim", "sim.internals", "label"))
        .allMatch(name -> isPromised("dev.understudy." + name));
    assertThat(ArchitectureTest.MAIN.stream()
            .map(JavaClass::reflect)
            .filter(ReleasedApiTest::isApi)
            .map(ReleasedApiTest::line))
        .noneMatch(line -> line.matches(".*\\binternal\\..*"));
  }

  @Test
  @DisplayName("No released command or flag has disappeared")
  void flags(@TempDir Path project) throws IOException {
    CommandLineOnTrial lab = new CommandLineOnTrial(project);
    for (String line : Files.readAllLines(RELEASED.resolve("flags.txt"))) {
      String[] parts = line.split(":", 2);
      CommandLineOnTrial.Result help = lab.call((parts[0] + " --help").strip().split(" "));
      assertThat(help.status()).as(line).isZero();
      assertThat(help.out().split("[^a-z-]")).as(line).contains(parts[1].strip().split(" "));
    }
  }

  private static List<String> missing(String line) {
    String[] parts = line.split("; ");
    Class<?> type;
    try {
      type = Class.forName(
          "dev.understudy." + parts[0], false, ReleasedApiTest.class.getClassLoader());
    } catch (ClassNotFoundException gone) {
      return List.of(parts[0]);
    }
    if (!isApi(type)) {
      return List.of(parts[0]);
    }
    List<String> present = visible(type).map(ReleasedApiTest::signature).toList();
    return Stream.of(parts)
        .skip(1)
        .filter(member -> !present.contains(member))
        .map(member -> parts[0] + " " + member)
        .toList();
  }

  static boolean isApi(Class<?> type) {
    return Modifier.isPublic(type.getModifiers())
        && isPromised(type.getPackageName())
        && (type.getEnclosingClass() == null || isApi(type.getEnclosingClass()));
  }

  /** The interface of the programs lab and benchmarks is the command line. */
  private static boolean isPromised(String packageName) {
    return !packageName.matches("dev\\.understudy\\.(lab|benchmarks|.*\\binternal)(\\..*)?");
  }

  private static String line(Class<?> type) {
    Stream<String> members = visible(type)
        .filter(member -> member.getDeclaringClass().getName().startsWith("dev.understudy."))
        .filter(member ->
            !member.isSynthetic() && !member.getName().matches("equals|hashCode|toString"))
        .filter(member -> !isMachinery(type, member))
        .map(member -> "; " + signature(member))
        .distinct()
        .sorted();
    return shortened(type.getName()) + members.collect(Collectors.joining());
  }

  /** The page names a method without its parameters, and means those that use unlisted classes. */
  private static boolean isMachinery(Class<?> type, Member member) {
    return ApiPage.machinery().contains(type.getSimpleName() + "." + member.getName())
        && member instanceof Method method
        && !ApiPage.classes()
            .containsAll(
                ApiPage.found(ApiPage.OUR_CLASS, method.toGenericString()).toList());
  }

  private static Stream<String> lines(CommandLine command) {
    Stream<String> flags = command.getCommandSpec().options().stream()
        .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
        .map(option -> " " + option.longestName())
        .sorted();
    String name = command.getCommandSpec().qualifiedName().replaceFirst("lab ?", "");
    return Stream.concat(
        Stream.of(name + ":" + flags.collect(Collectors.joining())),
        command.getSubcommands().values().stream().flatMap(ReleasedApiTest::lines));
  }

  static Stream<Member> visible(Class<?> type) {
    int visible =
        Modifier.PUBLIC | (Modifier.isFinal(type.getModifiers()) ? 0 : Modifier.PROTECTED);
    return Stream.concat(Stream.of(type.getDeclaredConstructors()), withInherited(type))
        .filter(member -> (member.getModifiers() & visible) != 0);
  }

  private static Stream<Member> withInherited(Class<?> type) {
    Stream<Member> own =
        Stream.concat(Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredFields()));
    Stream<Class<?>> parents =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
    return Stream.concat(own, parents.flatMap(ReleasedApiTest::withInherited));
  }

  private static String signature(Member member) {
    if (!(member instanceof Executable executable)) {
      return member.getName();
    }
    String parameters = Stream.of(executable.getParameterTypes())
        .map(Class::getTypeName)
        .collect(Collectors.joining(",", "(", ")"));
    return shortened(
        member instanceof Method method
            ? method.getName() + parameters + " " + method.getReturnType().getTypeName()
            : "new" + parameters);
  }

  private static String shortened(String names) {
    return names.replace("dev.understudy.", "").replace("java.lang.", "");
  }
}
