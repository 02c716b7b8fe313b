package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the Javadoc examples. */
@Tag("extended")
class ClientExamplesTest {
  private static final Pattern EXAMPLE =
      Pattern.compile("(?s)<pre>\\{@code\\n(.*?)\\n *\\* }</pre>");

  @TempDir private Path folder;

  @Test
  void examplesCompile() throws IOException, URISyntaxException {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("-d", folder.toString(), "-cp", client()));
    int options = arguments.size();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".java")).sorted().toList()) {
        Matcher example = EXAMPLE.matcher(Files.readString(file));
        while (example.find()) {
          int number = arguments.size() - options;
          String code = example.group(1).replaceAll("(?m)^ *\\* ?", "");
          Path unit = folder.resolve("Example" + number + ".java");
          arguments.add(Files.writeString(unit, program(number, code)).toString());
        }
      }
    }
    assertTrue(arguments.size() - options >= 9, arguments::toString);
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output);
    ToolProvider.findFirst("javac").orElseThrow().run(out, out, arguments.toArray(String[]::new));
    assertEquals("", output.toString());
  }

  /** Wraps an example in a class that declares the variables it assumes. */
  private static String program(int number, String example) {
    return """
    import io.scheduleddb.client.*;
    import java.time.*;
    import java.util.*;

    class Example%d {
      ScheduledDbClient client;

      void example(byte[] body, Map<String, List<String>> headers) throws Exception {
    %s
      }
    }
    """
        .formatted(number, example);
  }

  private static String client() throws URISyntaxException {
    URI classes =
        ScheduledDbClient.class.getProtectionDomain().getCodeSource().getLocation().toURI();
    return Path.of(classes).toString();
  }
}
