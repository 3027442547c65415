package dev.inorder.system.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Translates the pod of a rendered Deployment into options of {@code docker run}. */
final class Pods {
  private final List<JsonNode> resources = new ArrayList<>();

  Pods(String rendered) {
    new Load(LoadSettings.builder().build())
        .loadAllFromString(rendered)
        .forEach(resource -> resources.add(new ObjectMapper().valueToTree(resource)));
  }

  JsonNode only(String kind) {
    var found = resources.stream().filter(each -> each.path("kind").asText().equals(kind)).toList();
    assertThat(found).as(kind).hasSize(1);
    return found.getFirst();
  }

  JsonNode spec() {
    return only("Deployment").at("/spec/template/spec");
  }

  JsonNode container() {
    assertThat(spec().path("containers")).hasSize(1);
    return spec().at("/containers/0");
  }

  /** The number of the container's port with this name. */
  int port(JsonNode name) {
    return named(container().path("ports"), name).path("containerPort").asInt();
  }

  /** The options, the image and its arguments. The volumes are written into the folder. */
  List<String> dockerRun(String image, Path folder) throws IOException {
    var container = container();
    var security = container.path("securityContext");
    var options = new ArrayList<String>();
    options.add("--user=" + security.required("runAsUser"));
    options.add("--read-only=" + security.required("readOnlyRootFilesystem"));
    options.add(
        "--security-opt=no-new-privileges="
            + !security.required("allowPrivilegeEscalation").asBoolean());
    security.at("/capabilities/drop").forEach(each -> options.add("--cap-drop=" + each.asText()));
    options.add("--memory=" + container.at("/resources/limits/memory").asText() + "B");
    options.add("--stop-timeout=" + spec().required("terminationGracePeriodSeconds"));
    for (var port : container.path("ports")) {
      options.add("--publish=127.0.0.1::" + port.required("containerPort"));
    }
    for (var source : container.path("envFrom")) {
      for (var entry : data("Secret", source.at("/secretRef/name")).properties()) {
        var value = Base64.getMimeDecoder().decode(entry.getValue().asText());
        options.add("--env=" + entry.getKey() + "=" + new String(value, UTF_8));
      }
    }
    for (var mount : container.path("volumeMounts")) {
      var volume = named(spec().path("volumes"), mount.path("name"));
      var files = folder.resolve(mount.path("name").asText());
      write(data("ConfigMap", volume.at("/configMap/name")), files);
      options.add("--volume=" + files + ":" + mount.path("mountPath").asText() + ":ro,z");
    }
    options.add(image);
    container.path("args").forEach(argument -> options.add(argument.asText()));
    return options;
  }

  /** Lays the files out as the kubelet does, behind links into a hidden folder. */
  private static void write(JsonNode files, Path volume) throws IOException {
    var hidden = Files.createDirectories(volume.resolve("..2026_01_01_00_00_00.1"));
    Files.createSymbolicLink(volume.resolve("..data"), hidden.getFileName());
    for (var file : files.properties()) {
      Files.writeString(hidden.resolve(file.getKey()), file.getValue().asText());
      Files.createSymbolicLink(volume.resolve(file.getKey()), Path.of("..data", file.getKey()));
    }
  }

  private JsonNode data(String kind, JsonNode name) {
    return resources.stream()
        .filter(each -> each.path("kind").asText().equals(kind))
        .filter(each -> each.at("/metadata/name").equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + kind + " is named " + name))
        .required("data");
  }

  private static JsonNode named(JsonNode list, JsonNode name) {
    return list.valueStream()
        .filter(each -> each.path("name").equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " is not in " + list));
  }
}
