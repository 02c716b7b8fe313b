package io.scheduleddb.sdk.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.client.ScheduledDbClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;

/// Builds the released libraries from the Git history, and compiles each release's handlers against
/// its own library. The same compiled handlers then also run with the current library.
final class Programs {
  static final Path SOURCES = Path.of("src/test/compatibility").toAbsolutePath();

  /// The releases that have a folder of handlers, oldest first.
  static final List<String> RELEASES = List.of("1.5");

  static final String CURRENT = "current";

  private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();

  private final Path folder;

  Programs(Path folder) {
    this.folder = folder;
  }

  static boolean hasHistory() throws Exception {
    return shell("has_release \"$1\"", RELEASES.getFirst()).waitFor() == 0;
  }

  List<Rollout> build() throws Exception {
    run("install_node_packages && ln -s \"$PWD/node_modules\" \"$1\"", folder);
    Files.writeString(folder.resolve("package.json"), "{\"type\":\"module\"}");
    compileTypeScriptSdk(CURRENT);
    List<Rollout> rollouts = new ArrayList<>();
    for (String release : RELEASES) {
      extract(release);
      compileJava(release);
      compileTypeScript(release);
      rollouts.addAll(rollouts(java(release, release), java(release, CURRENT)));
      rollouts.addAll(rollouts(typeScript(release, release), typeScript(release, CURRENT)));
      rollouts.addAll(rollouts(python(release, release), python(release, CURRENT)));
    }
    return rollouts;
  }

  private static List<Rollout> rollouts(Program released, Program current) {
    return List.of(
        new Rollout(released, released),
        new Rollout(current, current),
        new Rollout(released, current),
        new Rollout(current, released));
  }

  private void extract(String release) throws Exception {
    run(
        "git archive \"$(release_commit \"$1\")\" modules/sdks | tar -x -C \"$2\"",
        release,
        Files.createDirectories(folder.resolve(release)));
  }

  private Path sdks(String library) {
    Path checkout = library.equals(CURRENT) ? ROOT : folder.resolve(library);
    return checkout.resolve("modules/sdks");
  }

  private void compileJava(String release) throws Exception {
    Path client = folder.resolve(release + "/client");
    javac(
        location(Nullable.class),
        client,
        List.of(sdks(release).resolve("client/src/main/java/io")));
    List<Path> sources = new ArrayList<>(List.of(SOURCES.resolve("host")));
    RELEASES
        .subList(0, RELEASES.indexOf(release) + 1)
        .forEach(each -> sources.add(SOURCES.resolve(each)));
    javac(client, folder.resolve(release + "/handlers"), sources);
  }

  private static void javac(Path classPath, Path output, List<Path> sources) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of("-proc:none", "-cp", classPath.toString(), "-d", output.toString()));
    for (Path source : sources) {
      try (Stream<Path> files = Files.walk(source)) {
        files.map(Path::toString).filter(name -> name.endsWith(".java")).forEach(arguments::add);
      }
    }
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    assertEquals(0, javac.run(System.out, System.err, arguments.toArray(String[]::new)));
  }

  private Program java(String release, String library) throws Exception {
    String client =
        library.equals(CURRENT)
            ? location(ScheduledDbClient.class) + ":" + location(JsonParser.class)
            : folder.resolve(library + "/client").toString();
    return new Program(
        "java",
        release,
        library,
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            client + ":" + folder.resolve(release + "/handlers"),
            "Handlers" + release.replace(".", "")));
  }

  private static Path location(Class<?> type) throws Exception {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  private void compileTypeScriptSdk(String library) throws Exception {
    Path output = folder.resolve(library + "/node_modules/scheduled-db");
    run(
        "node_modules/.bin/tsc --noCheck --project \"$1\" --outDir \"$2\"",
        sdks(library).resolve("typescript/tsconfig.package.json"),
        output);
    Files.writeString(
        output.resolve("package.json"), "{\"type\":\"module\",\"exports\":\"./index.js\"}");
  }

  private void compileTypeScript(String release) throws Exception {
    compileTypeScriptSdk(release);
    run(
        """
        tsc=$PWD/node_modules/.bin/tsc && cp -R "$2" "$3/$1/app-$1" && cd "$3/$1/app-$1" &&
        echo "import { serve } from './host/host.js'; import { handlers } from './$1/handlers.js'; await serve(handlers);" >main.ts &&
        "$tsc" --strict --skipLibCheck --module nodenext --target es2023 --lib es2023 --types node main.ts &&
        cp -R . "$3/current/app-$1"
        """,
        release,
        SOURCES,
        folder);
  }

  private Program typeScript(String release, String library) {
    Path main = folder.resolve(library + "/app-" + release + "/main.js");
    return new Program("typescript", release, library, List.of("node", main.toString()));
  }

  private Program python(String release, String library) {
    String path =
        "PYTHONPATH=" + SOURCES.resolve("host") + ":" + sdks(library).resolve("python/src");
    String main = SOURCES.resolve(release + "/handlers.py").toString();
    return new Program("python", release, library, List.of("env", path, "python3", main));
  }

  private static void run(String script, Object... arguments) throws Exception {
    Process process = shell(script, arguments);
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), script + "\n" + output);
  }

  private static Process shell(String script, Object... arguments) throws IOException {
    String libraries = ". scripts/lib/project.sh && . scripts/lib/releases.sh && ";
    List<String> command = new ArrayList<>(List.of("sh", "-c", libraries + script, "scripts/test"));
    Stream.of(arguments).map(Object::toString).forEach(command::add);
    return new ProcessBuilder(command).directory(ROOT.toFile()).redirectErrorStream(true).start();
  }
}
