import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.tools.ToolProvider;

/**
 * Runs Error Prone and NullAway on everything that Maven has compiled. In one JVM they take a
 * fraction of the time that they need inside each module's own compiler. `make analyse` starts it.
 */
class Analyse {
  private static final String CHECKS =
      "-Xplugin:ErrorProne -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true"
          + " -Xep:NullAway:ERROR -Xep:RequireExplicitNullMarking:ERROR";
  private static final String OPTIONS =
      "-proc:none -encoding UTF-8 -Werror -Xlint:-options -XDcompilePolicy=simple"
          + " -XDaddTypeAnnotationsToSymbol=true --should-stop=ifError=FLOW";

  /** The modules of both Spring Boots compile the same tests. */
  private static final Set<String> SEEN = ConcurrentHashMap.newKeySet();

  /** The arguments are the folders to check. */
  public static void main(String[] folders) throws IOException {
    List<Path> targets = new ArrayList<>();
    for (var folder : folders) {
      try (var files = Files.walk(Path.of(folder))) {
        files
            .filter(file -> file.endsWith("target/analysis.classpath"))
            .sorted()
            .forEach(file -> targets.add(file.getParent()));
      }
    }
    boolean isClean = true;
    for (var target : targets) {
      isClean &= analyse(target, "compile", "classes");
      isClean &= analyse(target, "testCompile", "test-classes");
    }
    System.out.println("Analysed " + SEEN.size() + " Java files");
    System.exit(isClean && !SEEN.isEmpty() ? 0 : 1);
  }

  private static boolean analyse(Path target, String goal, String classes) throws IOException {
    var inputs =
        target.resolve(
            "maven-status/maven-compiler-plugin/%s/default-%<s/inputFiles.lst".formatted(goal));
    List<String> sources =
        Files.exists(inputs)
            ? Files.readAllLines(inputs).stream()
                .filter(file -> !file.contains("generated-"))
                .filter(SEEN::add)
                .toList()
            : List.of();
    if (!Files.exists(inputs)
        && Files.exists(
            target.resolveSibling(goal.equals("compile") ? "src/main/java" : "src/test/java"))
        && Files.exists(target.resolve(classes))) {
      throw new IllegalStateException("Maven has not listed its sources in " + inputs);
    }
    if (sources.isEmpty()) {
      return true;
    }
    var classPath =
        String.join(
            File.pathSeparator,
            target.resolve(classes).toString(),
            target.resolve("classes").toString(),
            Files.readString(target.resolve("analysis.classpath")));
    var version = javaVersion(target.resolve(classes));
    List<String> arguments = new ArrayList<>(List.of(OPTIONS.split(" ")));
    arguments.addAll(
        List.of(
            CHECKS,
            "-source",
            version,
            "-target",
            version,
            "-cp",
            classPath,
            "-d",
            target.resolve("analysed-classes").toString()));
    // Error Prone looks for NullAway only if there is a processor path.
    arguments.addAll(List.of("-processorpath", System.getProperty("java.class.path")));
    arguments.addAll(sources);
    return ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new))
        == 0;
  }

  /** Some checks suggest newer syntax, so they need the version that Maven compiled for. */
  private static String javaVersion(Path classes) throws IOException {
    try (var files = Files.walk(classes)) {
      var any = files.filter(file -> file.toString().endsWith(".class")).findFirst().orElseThrow();
      return Integer.toString(Files.readAllBytes(any)[7] - 44);
    }
  }
}
