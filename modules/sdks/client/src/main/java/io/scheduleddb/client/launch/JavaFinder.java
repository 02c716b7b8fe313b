package io.scheduleddb.client.launch;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Locates a Java that can run the portable jar. The caller may run on an older one. */
public final class JavaFinder {
  private static final int VERSION = 25;
  private static final String VARIABLE = "JAVA25_HOME";
  private static final Pattern RELEASE = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,4})");

  /** The directories that installers put JDKs in. Relative ones are in the user's home. */
  private static final List<String> PARENTS =
      List.of(
          ".jdks",
          ".sdkman/candidates/java",
          ".asdf/installs/java",
          ".local/share/mise/installs/java",
          ".gradle/jdks",
          "Library/Java/JavaVirtualMachines",
          "/Library/Java/JavaVirtualMachines",
          "/opt/homebrew/opt",
          "/usr/local/opt",
          "/usr/lib/jvm",
          "/opt/java",
          "/opt");

  private static final List<String> WINDOWS_VENDORS =
      List.of("Eclipse Adoptium", "Java", "Microsoft", "Amazon Corretto", "Zulu", "BellSoft");

  /** The locations of the Java home in an installation. */
  private static final List<String> LAYOUTS =
      List.of("", "Contents/Home", "libexec/openjdk.jdk/Contents/Home");

  private JavaFinder() {}

  /** Returns the {@code java} executable, or throws an {@link IllegalStateException}. */
  public static Path find() {
    return find(System.getenv(), System.getProperty("java.home"), System.getProperty("user.home"));
  }

  /** Returns the {@code java} executable. */
  static Path find(Map<String, String> environment, String ownHome, String userHome) {
    String configured = environment.getOrDefault(VARIABLE, "");
    if (!configured.isBlank()) {
      return executable(Stream.of(new File(configured)))
          .orElseThrow(() ->
              new IllegalStateException(
                  "%s is \"%s\"; expected the directory of a JDK %d or later"
                      .formatted(VARIABLE, configured, VERSION)));
    }
    return executable(Stream.concat(Stream.of(new File(ownHome)), named(environment)))
        .or(() -> executable(installed(environment, userHome)))
        .orElseThrow(() ->
            new IllegalStateException(
                "the bundled node needs a JDK %d or later, but none was found; install one, or set %s to its directory"
                    .formatted(VERSION, VARIABLE)));
  }

  /** Returns the JDKs on the path and in variables, such as GitHub Actions' JAVA_HOME_25_X64. */
  private static Stream<File> named(Map<String, String> environment) {
    List<File> homes = new ArrayList<>();
    new TreeMap<>(environment)
        .forEach((name, value) -> {
          if (name.startsWith("JAVA_HOME")) {
            homes.add(new File(value));
          } else if (name.equalsIgnoreCase("PATH")) {
            Stream.of(value.split(File.pathSeparator))
                .forEach(bin -> homes.add(new File(bin, "..")));
          }
        });
    return homes.stream();
  }

  private static Stream<File> installed(Map<String, String> environment, String userHome) {
    String programs = environment.getOrDefault("ProgramFiles", "C:/Program Files");
    return Stream.concat(
            PARENTS.stream().map(each -> Path.of(userHome).resolve(each).toFile()),
            WINDOWS_VENDORS.stream().map(each -> new File(programs, each)))
        .flatMap(JavaFinder::children);
  }

  private static Stream<File> children(File directory) {
    File[] children = directory.listFiles();
    return children == null ? Stream.empty() : Stream.of(children).sorted();
  }

  private static Optional<Path> executable(Stream<File> installations) {
    return installations
        .flatMap(each -> LAYOUTS.stream().map(layout -> new File(each, layout)))
        .filter(JavaFinder::isRecent)
        .flatMap(home -> Stream.of(new File(home, "bin/java"), new File(home, "bin/java.exe")))
        .filter(File::isFile)
        .map(File::toPath)
        .findFirst();
  }

  private static boolean isRecent(File home) {
    try {
      String release = Files.readString(home.toPath().resolve("release"));
      Matcher version = RELEASE.matcher(release);
      // An installed image of Scheduled-DB looks like a JDK, but its modules would replace the
      // jar's classes.
      return version.find()
          && Integer.parseInt(version.group(1)) >= VERSION
          && !release.contains("io.scheduleddb");
    } catch (IOException | InvalidPathException e) {
      return false;
    }
  }
}
