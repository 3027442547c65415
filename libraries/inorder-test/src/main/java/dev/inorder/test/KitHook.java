package dev.inorder.test;

import dev.inorder.nodeapi.PreparedNode;
import dev.inorder.nodeapi.PreparedNode.CannotStart;
import dev.inorder.nodeapi.StartedNode;
import dev.inorder.spring.internal.NodeHook;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** Resets Inorder before the embedded node starts, where that is requested and safe. */
final class KitHook implements NodeHook {
  private static final String BEAN = "inorderTestHook";
  private static final String RESET = "inorder.test.reset";

  private final Environment environment;
  private volatile Use use = Use.DEVELOPMENT;
  private volatile @Nullable PreparedNode prepared;
  private volatile Optional<StartedNode> started = Optional.empty();
  private volatile boolean belongsToTests;

  /** What the application context is for. */
  enum Use {
    DEVELOPMENT,
    OTHER_TEST,
    NODE_TEST
  }

  private KitHook(Environment environment) {
    this.environment = environment;
  }

  /** Adds the hook to any application that has the test kit on its class path. */
  static final class Installer
      implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    @Override
    public void initialize(ConfigurableApplicationContext context) {
      context.addBeanFactoryPostProcessor(beans -> of(context));
    }
  }

  static KitHook of(ConfigurableApplicationContext context) {
    if (context.getBeanFactory().getSingleton(BEAN) instanceof KitHook known) {
      return known;
    }
    var hook = new KitHook(context.getEnvironment());
    context.getBeanFactory().registerSingleton(BEAN, hook);
    return hook;
  }

  void setUse(Use use) {
    this.use = use;
  }

  PreparedNode prepared() {
    return Optional.ofNullable(prepared).orElseThrow(KitHook::notRunning);
  }

  StartedNode started() {
    return started.orElseThrow(KitHook::notRunning);
  }

  private static IllegalStateException notRunning() {
    return new IllegalStateException(
        "@AutoConfigureInorderNode needs inorder-spring-boot-embedded and a PostgreSQL DataSource, but the node is not running");
  }

  /** A reset makes the node a new reader, which another service would refuse. */
  @Override
  public void configure(Map<String, Object> file) {
    if (use == Use.NODE_TEST) {
      file.put("upstreams", Map.of());
      file.remove("ports");
    }
  }

  @Override
  public void beforeStart(PreparedNode node) {
    prepared = node;
    var request = environment.getProperty(RESET, "").strip().replaceFirst("(?i)^false$", "");
    if (use != Use.DEVELOPMENT || !request.isEmpty()) {
      belongsToTests =
          NodeSchemas.use(node, schemas -> resetIfDue(schemas, request)) && use != Use.DEVELOPMENT;
    }
  }

  /** Returns whether the schemas now have no data from outside tests. */
  private boolean resetIfDue(NodeSchemas schemas, String request) {
    var log = LogFactory.getLog(KitHook.class);
    if (request.equals(schemas.code())) {
      log.warn("Resetting Inorder: dropping " + schemas.describe());
      schemas.drop();
    } else if (use == Use.NODE_TEST) {
      if (!schemas.belongToTests()) {
        throw unconfirmed(
            schemas,
            "A node has run on this database outside a test, so give the tests their own. ");
      }
      schemas.drop();
    } else if (request.startsWith("reset-")) {
      // A restart with the same arguments must neither fail nor reset again.
      log.warn(RESET + " is ignored, because its code is used up or belongs to another database");
    } else if (!request.isEmpty()) {
      throw unconfirmed(schemas, "");
    }
    return schemas.belongToTests();
  }

  private static CannotStart unconfirmed(NodeSchemas schemas, String finding) {
    return new CannotStart(
        "%sA reset permanently deletes all events and subscriptions in %s. To confirm that, start once with %s=%s"
            .formatted(finding, schemas.describe(), RESET, schemas.code()));
  }

  @Override
  public void afterStart(Optional<StartedNode> node) {
    started = node;
    if (belongsToTests) {
      NodeSchemas.use(prepared(), NodeSchemas::mark);
    }
  }
}
