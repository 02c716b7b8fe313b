package io.scheduleddb.sdk.guides;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import io.scheduleddb.sdk.ChildProgram;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/// The Java examples of the guides.
public final class GuideExamples implements AutoCloseable {
  private static final Pattern BLOCK =
      Pattern.compile(
          "(?ms)^(?:<!-- example: (\\S+) -->\\n(?:```\\w+\\n[^`]*```\\n\\n)*)?```java\\n(.*?)^```$");

  /// What an example needs from the test.
  public interface Host {
    /// Returns whether to run the example's next block.
    boolean proceed() throws Exception;

    void start(Worker.Builder worker);

    String getenv(String name);
  }

  /// Runs the blocks of the named example in one scope.
  public interface Program {
    void run(String name, ScheduledDbClient client, Shop shop, Host host) throws Exception;
  }

  private final Map<String, String> bodies = new HashMap<>();
  private final URLClassLoader loader;

  GuideExamples(Collection<String> pages, Path folder) throws IOException {
    for (String page : pages) {
      for (Matcher block = BLOCK.matcher(read(page)); block.find(); ) {
        bodies.merge(page + "/" + block.group(1), hosted(block.group(2)), String::concat);
      }
    }
    StringBuilder cases = new StringBuilder();
    bodies.forEach((name, body) -> cases.append("case \"%s\" -> {\n%s}\n".formatted(name, body)));
    Path source = Files.writeString(folder.resolve("Examples.java"), program(cases));
    String[] options = {"-proc:none", "-cp", ChildProgram.TEST_CLASS_PATH, source.toString()};
    assertEquals(
        0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, options));
    loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, Shop.class.getClassLoader());
  }

  private static String program(CharSequence cases) {
    return """
    import io.scheduleddb.client.*;
    import io.scheduleddb.sdk.guides.*;
    import java.time.*;
    import java.util.*;

    public class Examples implements GuideExamples.Program {
      public void run(String name, ScheduledDbClient client, Shop shop, GuideExamples.Host host)
          throws Exception {
        switch (name) {
          %s
        }
      }
    }
    """
        .formatted(cases);
  }

  static String read(String page) throws IOException {
    return Files.readString(Path.of("../../../docs/guides", page + ".md"));
  }

  /// Leaves the workers and the environment to the test.
  private static String hosted(String code) {
    return "if (!host.proceed()) return;\n"
        + code.replace("client.worker(", "host.start(client.worker(")
            .replace(".start();", ");")
            .replace("System.getenv(", "host.getenv(");
  }

  Set<String> names() {
    return bodies.keySet();
  }

  Program program() throws ReflectiveOperationException {
    return loader.loadClass("Examples").asSubclass(Program.class).getConstructor().newInstance();
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}
