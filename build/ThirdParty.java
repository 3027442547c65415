import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Prints THIRD-PARTY.md from the lists of what programs are made of: each program's sbom.json. Any
 * Java from 17 on runs it.
 */
class ThirdParty {
  private static final String HEAD =
      """
      # What others wrote

      The libraries of the programs and of the command line, with the licences that each names; where there are several,
      one may choose. Their jars are as their authors made them, with the notices that they carry. Of `swagger-ui` some
      files are in the jar of `service-kit`. `make licences` writes this page, and the build fails where it is old.
      The [Go License](https://golang.org/LICENSE) of `re2j` is BSD-3-Clause, copyright (c) 2009 The Go Authors.

      An image also holds some of Debian (licences in `/usr/share/doc/*/copyright`) and OpenJDK (in `/opt/java/legal`).

      | library | version | licences |
      | --- | --- | --- |
      """;

  public static void main(String[] lists) throws IOException {
    var rows = new TreeSet<String>();
    for (var list : lists) {
      for (var component : new ObjectMapper().readTree(new File(list)).path("components")) {
        if (!component.path("group").asText().equals("dev.inorder")) {
          rows.add(row(component));
        }
      }
    }
    System.out.print(HEAD);
    rows.forEach(System.out::println);
  }

  private static String row(JsonNode component) {
    var licences =
        StreamSupport.stream(component.path("licenses").spliterator(), false)
            .map(each -> each.path("license"))
            .map(licence -> licence.path("id").asText(licence.path("name").asText()))
            .collect(Collectors.joining(", "));
    return "| %s:%s | %s | %s |"
        .formatted(
            component.path("group").asText(),
            component.path("name").asText(),
            component.path("version").asText(),
            licences);
  }
}
