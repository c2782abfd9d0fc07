package dev.understudy.lab.notebooks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.WrongInput;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the lists of these tests a slash ends a line. */
class ClassListTest {
  @TempDir
  private Path folder;

  private Map<String, String> read(String list) throws IOException {
    return read(list.replace('/', '\n').getBytes(UTF_8));
  }

  private Map<String, String> read(byte[] list) throws IOException {
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
    Path file = Files.write(folder.resolve("class.csv"), list);
    return new ClassList(file, new Console(nowhere, nowhere)).students();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Student,ID,SIS Login ID,Section,\"Quiz, 1 (7)\"/,,,,Manual Posting"
            + "/    Points Possible,,,,40.00/Zoë Lee,11,zlee,HA,17.25/\"Student, Test\",99,x,HA,",
        "LastName;FirstName;ID;SIS Login ID;Quiz/    Points Possible;;;;40/Lee;Zoë;11;zlee;17,25/;;;;",
        "Student Name,Student ID,Student SIS ID,Email,Section Name/Zoë Lee,11,s1,z@example.org,HA",
        "name,canvas_user_id,user_id,login_id,group_name/Zoë Lee,11,s1,zlee,Blue/Zoë Lee,11,s1,zlee,Red",
        "\"First name\",\"Last name\",\"ID number\",\"Email address\",Total/Zoë,Lee,11,z@example.org,-",
        "First name:Surname:ID number:\"Quiz: One\"/Zoë:Lee:11:17.25",
        "Identifier\tFull name\tID number\tGrade/Participant 5\tZoë Lee\t11\t17.25",
        "sep=;/Spring term;;/;;/Quiz;ID;Student/17,25;11;Zoë Lee/Quiz;ID;Student/"
      })
  @DisplayName("Of each export of Moodle and Canvas, only the name and the id are read")
  void exports(String list) throws IOException {
    assertThat(read(list)).containsExactly(entry("Zoë Lee (11)", "id 11"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\r", "\u2028"})
  @DisplayName("A byte order mark and the line ends make no difference")
  void savedInOtherWays(String end) throws IOException {
    assertThat(read(("\uFEFFStudent,ID" + end + "\"Lee, Zoë\",11" + end).getBytes(UTF_8)))
        .containsExactly(entry("Lee, Zoë (11)", "id 11"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "UTF-16LE", "windows-1250"})
  @DisplayName("Another encoding is refused with the way to save the list, and garbles no name")
  void otherEncoding(String encoding) {
    assertThatThrownBy(() -> read("Łukasz Dvořák\n".getBytes(Charset.forName(encoding))))
        .hasMessageContaining("save it as \"CSV UTF-8\"");
  }

  @Test
  @DisplayName("An address stands in for a missing id, and is printed only to tell namesakes apart")
  void addresses() throws IOException {
    assertThat(
            read(
                "First name,Last name,ID number,Email address"
                    + "/Al,Oz,,AL@example.org/Jo,Oz,,a@example.org/Jo,Oz,,b@example.org/Ed,Oz,007,e@example.org"))
        .containsExactly(
            entry("Al Oz", "id al@example.org"),
            entry("Jo Oz (a@example.org)", "id a@example.org"),
            entry("Jo Oz (b@example.org)", "id b@example.org"),
            entry("Ed Oz (007)", "id 7"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Lee, Mark", "Name,Surname,ID/Lee, Mark", ";;/Name/Lee, Mark/;;/\"\",\"\""})
  @DisplayName("In any other list the whole line is the name and the id, as in 1.1.0")
  void wholeLines(String list) throws IOException {
    assertThat(read(list)).containsExactly(entry("Lee, Mark", "Lee, Mark"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Student,ID,Quiz/Lee, Ann,11,17|row 2 has 4 cells, and the header 3",
        "Title//Student,ID,Quiz/Ann,11,17//Average,,17|row 6 lacks a student",
        "Student,ID/Ann,1.23E+11|has changed the id",
        "Student,ID/Ann,1 101|has changed the id",
        "Student;ID/Ann;1\u202F234\u202F101|has changed the id",
        "Student;ID/Ann;1,234,101|has changed the id",
        "Student;ID/Ann;1\u2019101|has changed the id",
        "Ann;1\u00A0101|digits are grouped",
        "Student,ID/Ann,11/Total,11|row 3 lacks a student",
        "Student,ID/Ann,11/Jo,11|row 3 has the id of Ann",
        "Student,ID/\"Ann,11/Jo,12|quotation mark",
        "Name,Number,Grade/Ann,11,B|more than names",
        "Ann;11;17,25|more than names",
        "Ann,11,s1,alee,HA|more than names",
        "First name,Last name,Groups/Ann,Lee,Blue|more than names",
        "Vorname,Nachname,E-Mail-Adresse/Ann,Lee,a@example.org|more than names",
        "{\\rtf1\\ansi Ann\\par Jo}|RTF"
      })
  @DisplayName("A list that could be misread, or could show marks, is refused with the cause")
  void refused(String list, String cause) {
    assertThatThrownBy(() -> read(list))
        .isInstanceOf(WrongInput.class)
        .hasMessageContainingAll("class.csv", cause);
  }

  @ParameterizedTest
  @CsvSource({"Name,Student %d", "Student;ID,Ann;%d", "Full name;Email address,Ann;%d@example.org"})
  @DisplayName("A list is refused at the first student too many, whatever follows")
  void tooLong(String header, String row) throws IOException {
    String full = IntStream.rangeClosed(1, 1000)
        .mapToObj(number -> "/" + row.replace("%d", "" + number))
        .collect(Collectors.joining("", header, ""));
    assertThat(read(full + "/;;".repeat(30_000))).hasSize(1000);
    assertThatThrownBy(() -> read(full + "/" + row.replace("%d", "1001") + "/Al;1;2;3;4;5"))
        .hasMessageContaining("more than 1000 names");
    assertThatThrownBy(() -> read(full + "/Al".repeat(20_000)))
        .hasMessageContaining("more than 20000 lines");
  }
}
