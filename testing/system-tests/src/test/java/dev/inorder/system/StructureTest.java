package dev.inorder.system;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.sql.Connection;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;

/** The rules for modules and packages that docs/internals/architecture.md describes. */
@AnalyzeClasses(packages = "dev.inorder", importOptions = ImportOption.DoNotIncludeTests.class)
class StructureTest {
  private static final String CONTRACT = "dev.inorder.event..";
  private static final String KIT = "dev.inorder.kit..";
  private static final String STORAGE = "dev.inorder.storage..";
  private static final String SQLITE = "dev.inorder.storage.sqlite..";
  private static final String POSTGRES = "dev.inorder.storage.postgres..";
  private static final String CLIENT = "dev.inorder.client..";
  private static final String PEER = "dev.inorder.peer..";
  private static final String CONSOLE = "dev.inorder.console..";
  private static final String RELAY = "dev.inorder.relay..";
  private static final String FIXTURES = "dev.inorder.fixtures..";
  private static final String SYSTEM_TESTS = "dev.inorder.system..";

  private static final DescribedPredicate<JavaClass> WIRING =
      resideInAnyPackage(
          "dev.inorder.producer",
          "dev.inorder.consumer",
          "dev.inorder.consumer.registry",
          "dev.inorder.relay");

  private static final DescribedPredicate<JavaClass> FEATURE =
      resideInAnyPackage(
              "dev.inorder.producer..", "dev.inorder.consumer..", RELAY, "dev.inorder.flowtypes..")
          .and(not(WIRING));

  /** A store's instance methods are whole transactions, so rules and routes may call them. */
  private static final DescribedPredicate<JavaClass> STORE = FEATURE.and(named("\\w+Store"));

  private static final DescribedPredicate<JavaClass> SQL =
      FEATURE
          .and(named("Sql\\w+|\\w+Table").or(resideInAnyPackage("..store", "..postgres")))
          .and(not(STORE));

  private static final DescribedPredicate<JavaClass> NETWORK =
      FEATURE.and(
          named("Http\\w+|\\w+(Routes|Requests|Responses|Json)")
              .or(resideInAnyPackage("..http", "..kafka", "..webhook")));

  private static final DescribedPredicate<JavaClass> DATABASE_API =
      resideInAnyPackage(STORAGE, "dev.inorder.kit.database..", "java.sql..");

  private static final DescribedPredicate<JavaClass> HTTP_API =
      resideInAnyPackage("dev.inorder.kit.http..", "java.net.http..", "okhttp3..")
          .and(not(named("HttpUrl")))
          .or(resideInAnyPackage(PEER, CONSOLE).and(not(named("PeerFailed"))));

  /** The packages of the released library flow-rules cannot be rearranged. */
  @ArchTest
  static final ArchRule packagesAreFreeOfCycles =
      slices()
          .matching("dev.inorder.(**)")
          .should()
          .beFreeOfCycles()
          .ignoreDependency(
              resideInAPackage("dev.inorder.types.."), resideInAPackage("dev.inorder.types.."));

  @ArchTest
  static void theProducersPackagesUseOnlyEarlierOnes(JavaClasses classes) {
    assertLayers(
        classes,
        "producer",
        "model store api continuity watch append feed feed.postgres retention timeout relay relay.sqlite relay.postgres recovery inspect");
  }

  @ArchTest
  static void theConsumersPackagesUseOnlyEarlierOnes(JavaClasses classes) {
    assertLayers(
        classes,
        "consumer",
        "model store api subscription.definition continuity source inbox apply subscription.activity subscription.queue subscription.failure subscription.sender subscription.webhook subscription.topic subscription.kafka subscription progress retention recovery upstream inspect registry");
  }

  /** The classes in these packages that do not handle an ordinary event. */
  private static final String BESIDE_THE_PATH =
      "ReaderRoutes|OutboxRoutes|Progress(Routes|Store)|ChangesJson|PairingStore";

  private static final DescribedPredicate<JavaClass> MAIN_PATH =
      resideInAnyPackage(
              "dev.inorder.producer.append",
              "dev.inorder.producer.feed..",
              "dev.inorder.producer.relay..",
              "dev.inorder.consumer.upstream",
              "dev.inorder.consumer.inbox",
              "dev.inorder.consumer.apply",
              "dev.inorder.consumer.subscription.queue",
              "dev.inorder.consumer.subscription.sender")
          .and(not(named(BESIDE_THE_PATH)));

  /** The types of {@code continuity} that the main path may pass on, or switch on. */
  private static final String CONTINUITY_VALUES =
      "FetchCaller|FetchVerdict|ReaderPosition|ReaderRow|LateCommit|Provenance|ReaderDatabase";

  /** Every other type of {@code continuity} that the main path uses, with its only users there. */
  private static final Map<String, String> CONTINUITY_USERS =
      Map.ofEntries(
          entry("RestoreDetector", "FlowAdvancer|RelayRoutes"),
          entry("EpochRule", "RelayRoutes"),
          entry("LateMarkTable", "DispatchTables"),
          entry("ReaderInstance", "FetchRequests"),
          entry("FetchGate", "FetchHandler"),
          entry("SqlCursors", "FeedStore"),
          entry("CursorIssuer", "FeedStore|FeedTail"),
          entry("ReaderCopyStore", "ReaderStore"),
          entry("InstanceStore", "ReplicaStore"),
          entry("KindChangeTable", "UpstreamStore"),
          entry("HistoryRule", "PageRule"),
          entry("SqlDelivery", "SqlInbox"),
          entry("RestoredTypeTable", "SqlApplier"),
          entry("QueueRule", "QueueStore"),
          entry("LostSubscriptionStore", "QueueStore|Sources"),
          entry("SqlSubscriptionPast", "SqlQueueFiller"));

  @ArchTest
  static void theMainPathUsesContinuityOnlyWhereItIsListed(JavaClasses classes) {
    var continuity = resideInAPackage("..continuity");
    var listed = CONTINUITY_VALUES + "|" + String.join("|", CONTINUITY_USERS.keySet());
    noClasses()
        .that(MAIN_PATH)
        .should()
        .dependOnClassesThat(continuity.and(not(named(listed))))
        .check(classes);
    CONTINUITY_USERS.forEach((type, users) ->
        noClasses()
            .that(MAIN_PATH.and(not(named(users))))
            .should()
            .dependOnClassesThat(continuity.and(named(type)))
            .check(classes));
  }

  /**
   * A flow moves past an event only where that leaves an effect, which every subscription then
   * reads.
   */
  @ArchTest
  static final ArchRule onlyTheApplierMovesAFlow =
      noClasses()
          .that(not(named("SqlApplier|SqlArrivals")))
          .should()
          .accessTargetWhere(
              target(owner(named("ProjectionTable"))).and(target(nameMatching("move"))));

  /** The filler needs the gate's verdict on each event. */
  @ArchTest
  static final ArchRule onlyTheQueueFillerMovesASubscription =
      noClasses()
          .that(not(named("SqlQueueFiller")))
          .should()
          .accessTargetWhere(
              target(owner(named("SubscriptionFeedTable"))).and(target(nameMatching("move"))));

  /** The fast path bypasses the gate, which is safe only for the pages that it picks. */
  @ArchTest
  static final ArchRule onlyTheFastPathQueuesWithoutTheGate =
      noClasses()
          .that(not(named("SqlFastPage|QueueStore")))
          .should()
          .accessTargetWhere(
              target(owner(named("SubscriptionFeedTable|QueueStore")))
                  .and(target(nameMatching("follow"))));

  @ArchTest
  static final ArchRule rulesUseNeitherSqlNorTheNetwork =
      noClasses()
          .that(FEATURE.and(not(SQL.or(STORE).or(NETWORK).or(named("FlowFiles")))))
          .should()
          .dependOnClassesThat(SQL.or(NETWORK).or(DATABASE_API).or(HTTP_API));

  @ArchTest
  static final ArchRule routesDoNotUseSql =
      noClasses().that(NETWORK).should().dependOnClassesThat(SQL.or(DATABASE_API));

  @ArchTest
  static final ArchRule sqlDoesNotUseTheNetwork =
      noClasses().that(SQL.or(STORE)).should().dependOnClassesThat(NETWORK.or(HTTP_API));

  @ArchTest
  static final ArchRule featuresDoNotUseTheWiring =
      noClasses().that(FEATURE).should().dependOnClassesThat(WIRING);

  @ArchTest
  static final ArchRule onlyTheWiringChoosesAnEngine =
      noClasses()
          .that(FEATURE.or(resideInAPackage("dev.inorder.storage")))
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(SQLITE, POSTGRES)
                  .or(named("Storage").and(resideInAPackage(STORAGE))));

  @ArchTest
  static void noPackageIsInTwoJars(JavaClasses classes) {
    var jars =
        topLevel(classes)
            .collect(groupingBy(JavaClass::getPackageName, mapping(StructureTest::jar, toSet())));
    assertThat(jars)
        .isNotEmpty()
        .allSatisfy((name, found) -> assertThat(found).as(name).hasSize(1));
  }

  @ArchTest
  static final ArchRule theContractNeedsOnlyAJsonParser =
      classes()
          .that()
          .resideInAPackage(CONTRACT)
          .should()
          .onlyDependOnClassesThat(
              resideInAnyPackage(
                      CONTRACT,
                      "java..",
                      "javax.crypto..",
                      "com.fasterxml.jackson.core..",
                      "org.jspecify..")
                  .and(not(resideInAnyPackage("java.sql..", "java.net.."))));

  @ArchTest
  static final ArchRule theKitKnowsNothingOfFlows =
      noClasses()
          .that()
          .resideInAnyPackage(KIT, STORAGE)
          .should()
          .dependOnClassesThat(
              resideInAPackage("dev.inorder..").and(not(resideInAnyPackage(KIT, STORAGE))));

  @ArchTest
  static final ArchRule theThreeProgramsShareNothingButContractAndKit =
      slices()
          .matching("dev.inorder.(producer|consumer|relay|launcher)..")
          .should()
          .notDependOnEachOther();

  @ArchTest
  static final ArchRule theNodeHasNoRelay =
      noClasses()
          .that()
          .resideInAPackage("dev.inorder.node")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(RELAY, "dev.inorder.launcher..");

  @ArchTest
  static final ArchRule nothingShippedUsesTheNode =
      noClasses()
          .that(not(resideInAnyPackage("dev.inorder.node", SYSTEM_TESTS)))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("dev.inorder.node");

  /** The command line reads it too. */
  @ArchTest
  static final ArchRule theNodeFileKnowsNoService =
      noClasses()
          .that()
          .resideInAPackage("dev.inorder.nodefile")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("dev.inorder.producer..", "dev.inorder.consumer..", RELAY);

  @ArchTest
  static final ArchRule flowTypesDependOnlyOnContractAndKit =
      noClasses()
          .that()
          .resideInAnyPackage("dev.inorder.types..", "dev.inorder.flowtypes..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("dev.inorder..")
                  .and(
                      not(
                          resideInAnyPackage(
                              "dev.inorder.types..",
                              "dev.inorder.flowtypes..",
                              CONTRACT,
                              KIT,
                              STORAGE))));

  @ArchTest
  static final ArchRule theConsoleAndTheServiceClientKnowNoProgram =
      noClasses()
          .that()
          .resideInAnyPackage(CONSOLE, PEER)
          .should()
          .dependOnClassesThat(
              resideInAPackage("dev.inorder..")
                  .and(not(resideInAnyPackage(CONSOLE, PEER, CONTRACT, KIT))));

  /** What checks does not share the faults of what it checks. */
  @ArchTest
  static final ArchRule theCheckerKnowsNoneOfThePrograms =
      noClasses()
          .that()
          .resideInAPackage("dev.inorder.check..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "dev.inorder.producer..",
              "dev.inorder.consumer..",
              "dev.inorder.relay..",
              "dev.inorder.launcher..");

  /** What is unsafe on purpose is out of the reach of what is shipped. */
  @ArchTest
  static final ArchRule nothingShippedKnowsTestCode =
      noClasses()
          .that(not(resideInAnyPackage(SYSTEM_TESTS, FIXTURES)))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              SYSTEM_TESTS,
              FIXTURES,
              "org.jboss.byteman..",
              "org.awaitility..",
              "org.junit..",
              "org.assertj..");

  @ArchTest
  static final ArchRule onlyTheDatabaseKnowsJdbc =
      noClasses()
          .that(not(resideInAnyPackage(STORAGE, FIXTURES, CLIENT, SYSTEM_TESTS)))
          // These only pass connections between an application and its embedded node.
          .and(not(named("GuestSetup|NodeHost|PreparedNode")))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("java.sql..", "org.sqlite..", "org.postgresql..", "com.zaxxer..");

  @ArchTest
  static final ArchRule postgresDoesNotKnowSqlite =
      noClasses()
          .that()
          .resideInAPackage(POSTGRES)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(SQLITE, "org.sqlite..");

  @ArchTest
  static final ArchRule sqliteDoesNotKnowPostgres =
      noClasses()
          .that()
          .resideInAPackage(SQLITE)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(POSTGRES, "org.postgresql..");

  @ArchTest
  static final ArchRule onlyTheHttpPackageOfTheKitKnowsTheServer =
      noClasses()
          .that(not(resideInAPackage("dev.inorder.kit.http..")))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.javalin..", "org.eclipse.jetty..", "jakarta.servlet..");

  @ArchTest
  static final ArchRule onlyTheTracingPackageOfTheKitKnowsOpenTelemetry =
      noClasses()
          .that(not(resideInAPackage("dev.inorder.kit.tracing..")))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.opentelemetry..");

  @ArchTest
  static final ArchRule onlyTheKafkaPackagesKnowKafka =
      noClasses()
          .that(not(resideInAPackage("..kafka")))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.apache.kafka..");

  @ArchTest
  static final ArchRule theRelayOpensNoDatabase =
      noClasses()
          .that()
          .resideInAnyPackage(RELAY, CONSOLE, PEER)
          .should()
          .dependOnClassesThat(DATABASE_API);

  /**
   * With SQLite's driver they leave a connection without a transaction that believes it has one.
   */
  @ArchTest
  static final ArchRule nobodyCallsTheTransactionMethodsOfJdbc =
      noClasses()
          .that(not(resideInAnyPackage(POSTGRES, CLIENT)))
          .should()
          .accessTargetWhere(
              target(owner(assignableTo(Connection.class)))
                  .and(target(nameMatching("setAutoCommit|commit|rollback|setSavepoint"))));

  /** Checks a service's packages against their order from the bottom up, with the wiring on top. */
  private static void assertLayers(JavaClasses classes, String service, String order) {
    var root = "dev.inorder." + service;
    var layers =
        Stream.concat(Stream.of(order.split(" ")).map(name -> root + "." + name), Stream.of(root))
            .toArray(String[]::new);
    classes()
        .that()
        .resideInAPackage(root + "..")
        .should()
        .resideInAnyPackage(layers)
        .check(classes);
    for (int above = 1; above < layers.length; above++) {
      noClasses()
          .that()
          .resideInAPackage(layers[above - 1])
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(Arrays.copyOfRange(layers, above, layers.length))
          .check(classes);
    }
  }

  /** Matches the name of the top-level class, so that nested classes count as part of it. */
  private static DescribedPredicate<JavaClass> named(String pattern) {
    return DescribedPredicate.describe(
        "named " + pattern, type -> type.getName().matches(".*\\.(" + pattern + ")(\\$.*)?"));
  }

  private static Stream<JavaClass> topLevel(JavaClasses classes) {
    return classes.stream().filter(JavaClass::isTopLevelClass).filter(not(named("package-info")));
  }

  /** The jar or folder that a class was read from. */
  private static String jar(JavaClass type) {
    var uri = type.getSource().orElseThrow().getUri().toString();
    return uri.substring(0, uri.lastIndexOf("dev/inorder/"));
  }
}
