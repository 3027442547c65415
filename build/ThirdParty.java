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
      # Third-party licences

      The services and the command line use these libraries. Where a library names several licences, you may choose one.
      The jars keep their notices, and are unmodified except as stated below. Some files of `swagger-ui` are bundled in the `service-kit` jar.
      `make licences` generates this page, and the build fails if it is out of date.
      The jar of `re2j` carries no licence, so its text (BSD-3-Clause) is [below](#re2j).

      The container images also contain parts of Debian (licences in `/usr/share/doc/*/copyright`) and OpenJDK (in `/opt/java/legal`).
      The packages `inorder-node` and the self-contained archives contain parts of OpenJDK, under GPL-2.0 with the Classpath Exception.
      Their folder `runtime/legal` has its licences, and the file `release` there names its source code.
      In them, the native libraries are removed from the jar of `sqlite-jdbc`, and the one for their platform lies beside it.

      | library | version | licences |
      | --- | --- | --- |
      """;

  private static final String LICENCE_TEXTS =
      """

      ## re2j

      ```text
      Copyright (c) 2009 The Go Authors. All rights reserved.

      Redistribution and use in source and binary forms, with or without
      modification, are permitted provided that the following conditions are met:

      * Redistributions of source code must retain the above copyright notice,
      this list of conditions and the following disclaimer.

      * Redistributions in binary form must reproduce the above copyright notice,
      this list of conditions and the following disclaimer in the documentation
      and/or other materials provided with the distribution.

      * Neither the name of Google Inc. nor the names of its contributors may be
      used to endorse or promote products derived from this software without
      specific prior written permission.

      THIS SOFTWARE IS PROVIDED BY THE COPYRIGHT HOLDERS AND CONTRIBUTORS "AS IS"
      AND ANY EXPRESS OR IMPLIED WARRANTIES, INCLUDING, BUT NOT LIMITED TO, THE
      IMPLIED WARRANTIES OF MERCHANTABILITY AND FITNESS FOR A PARTICULAR PURPOSE
      ARE DISCLAIMED. IN NO EVENT SHALL THE COPYRIGHT OWNER OR CONTRIBUTORS BE
      LIABLE FOR ANY DIRECT, INDIRECT, INCIDENTAL, SPECIAL, EXEMPLARY, OR
      CONSEQUENTIAL DAMAGES (INCLUDING, BUT NOT LIMITED TO, PROCUREMENT OF
      SUBSTITUTE GOODS OR SERVICES; LOSS OF USE, DATA, OR PROFITS; OR BUSINESS
      INTERRUPTION) HOWEVER CAUSED AND ON ANY THEORY OF LIABILITY, WHETHER IN
      CONTRACT, STRICT LIABILITY, OR TORT (INCLUDING NEGLIGENCE OR OTHERWISE)
      ARISING IN ANY WAY OUT OF THE USE OF THIS SOFTWARE, EVEN IF ADVISED OF THE
      POSSIBILITY OF SUCH DAMAGE.
      ```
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
    System.out.print(LICENCE_TEXTS);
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
