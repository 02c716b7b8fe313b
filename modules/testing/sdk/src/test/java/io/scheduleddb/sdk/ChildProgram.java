package io.scheduleddb.sdk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/// A Java program in its own process.
public final class ChildProgram implements AutoCloseable {
  public static final String TEST_CLASS_PATH = System.getProperty("java.class.path");

  private static final Pattern JAVA_BLOCK = Pattern.compile("(?ms)^```java\\n(.*?)^```$");
  private static final int MAX_QUICK_START_LINES = 19;

  private final Process process;
  private final Path output;

  private ChildProgram(Process process, Path output) {
    this.process = process;
    this.output = output;
  }

  public static ChildProgram start(Path folder, String classPath, String main, String... arguments)
      throws IOException {
    Path output = Files.createTempFile(folder, "output", ".log");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dspring.docker.compose.enabled=false",
                "-cp",
                classPath,
                main));
    command.addAll(List.of(arguments));
    return new ChildProgram(
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start(),
        output);
  }

  /// Compiles the Java block with the class `main` on a page of the manual, and runs it.
  public static ChildProgram quickStart(
      Path folder,
      String page,
      UnaryOperator<String> edit,
      String classPath,
      String main,
      String... arguments)
      throws IOException {
    Matcher block = JAVA_BLOCK.matcher(Files.readString(Path.of("../../../docs", page)));
    String name = main.substring(main.lastIndexOf('.') + 1);
    do {
      assertTrue(block.find(), page);
    } while (!block.group(1).contains("class " + name));
    assertTrue(block.group(1).lines().count() <= MAX_QUICK_START_LINES, block.group(1));
    Path source = folder.resolve(name + ".java");
    Files.writeString(source, edit.apply(block.group(1)));
    String[] options = {"-proc:none", "-cp", classPath, "-d", folder.toString(), source.toString()};
    assertEquals(
        0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, options));
    return start(folder, folder + File.pathSeparator + classPath, main, arguments);
  }

  public void awaitOutput(String text) throws Exception {
    Await.LONG.untilValue(
        "the program prints " + text,
        () -> {
          boolean wasAlive = process.isAlive();
          String printed = Files.readString(output);
          assertTrue(wasAlive || printed.contains(text), printed);
          return printed;
        },
        printed -> printed.contains(text));
  }

  /// Sends SIGKILL and waits for the process to end.
  public void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    kill();
  }
}
