package dev.inorder.spring.embedded;

import dev.inorder.nodeapi.PreparedNode.CannotStart;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/** The properties under {@code inorder.embedded}. The configuration metadata describes them. */
record EmbeddedProperties(
    @DefaultValue("true") boolean enabled,
    @DefaultValue("true") boolean ownEvents,
    @DefaultValue("") String feedPath,
    @DefaultValue("") String feedRole,
    @DefaultValue("") String adminPath,
    @DefaultValue("") String adminRole) {
  static final String PREFIX = "inorder.embedded";

  /**
   * A path of the application's server under which the node is served.
   *
   * @param name feed or admin, as in the properties
   * @param role the application's role that needs no token there
   */
  record Mount(String name, String path, Optional<String> role) {}

  static EmbeddedProperties of(Environment environment) {
    return Binder.get(environment).bindOrCreate(PREFIX, EmbeddedProperties.class);
  }

  Optional<Mount> feed() {
    return mount("feed", feedPath, feedRole);
  }

  Optional<Mount> admin() {
    var admin = mount("admin", adminPath, adminRole);
    if (admin.isPresent() && admin.map(Mount::path).equals(feed().map(Mount::path))) {
      throw new CannotStart(
          "inorder.embedded.feed-path and admin-path are both %s, but must differ"
              .formatted(admin.get().path()));
    }
    return admin;
  }

  List<Mount> mounts() {
    return Stream.concat(feed().stream(), admin().stream()).toList();
  }

  private static Optional<Mount> mount(String name, String typed, String role) {
    if (typed.isBlank()) {
      return Optional.empty();
    }
    var path = "/" + typed.strip().replaceAll("^/|/[*]{0,2}$", "");
    if (!path.matches("(/[\\w~-][\\w.~-]*){1,20}") || typed.matches("true|false")) {
      throw new CannotStart(
          "inorder.embedded.%s-path is %s, but must be a path such as /inorder/%1$s"
              .formatted(name, typed));
    }
    return Optional.of(
        new Mount(name, path, Optional.of(role.strip()).filter(text -> !text.isEmpty())));
  }
}
