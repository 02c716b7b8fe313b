package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.SourceFields;
import io.scheduleddb.cli.importer.shell.HttpCommand;
import io.scheduleddb.cli.importer.shell.ShellWords;
import io.scheduleddb.cli.terminal.CliException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the `curl` or `wget` command that a container runs.
final class CronJobContainer {
  /// A reference that Kubernetes expands, or the escape for a dollar sign.
  private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([\\w.-]+)\\)");

  /// Images whose entry point is known to run its arguments, or to pass them to curl.
  private static final Pattern PLAIN_IMAGE =
      Pattern.compile("curl|busybox|busyboxplus|alpine|alpine-curl|ubuntu|debian|bash");

  private static final int MAX_VALUE_LENGTH = 1 << 20;

  private final Map<String, String> environment = new LinkedHashMap<>();
  private final List<String> words = new ArrayList<>();
  private final String image;
  private final boolean usesEntryPoint;

  /// @throws CliException if the container depends on values that aren't in the manifest
  CronJobContainer(SourceFields container) {
    container.ignore(
        "name",
        "imagePullPolicy",
        "resources",
        "securityContext",
        "terminationMessagePath",
        "terminationMessagePolicy");
    image =
        container
            .text("image")
            .replaceFirst("@.*", "")
            .replaceFirst(".*/", "")
            .replaceFirst(":.*", "");
    for (SourceFields variable : container.objects("env")) {
      if (!variable.has("valueFrom")) {
        environment.put(variable.text("name"), expand(variable.text("value")));
      }
    }
    usesEntryPoint = !container.has("command");
    container.texts("command").forEach(word -> words.add(expand(word)));
    container.texts("args").forEach(word -> words.add(expand(word)));
    if (usesEntryPoint
        && image.equals("curl")
        && !words.isEmpty()
        && words.getFirst().matches("(?s)-.*|https?://.*")) {
      words.addFirst("curl");
    }
  }

  /// Expands `$(NAME)`. Kubernetes leaves a reference to an unknown variable unchanged.
  private String expand(String text) {
    StringBuilder expanded = new StringBuilder();
    Matcher reference = REFERENCE.matcher(text);
    while (reference.find()) {
      String value = reference.group(1) == null ? "$" : environment.get(reference.group(1));
      if (value == null) {
        throw CliException.badData("the value of " + reference.group() + " is not in the input");
      }
      if (expanded.length() > MAX_VALUE_LENGTH) {
        throw CliException.badData("its variables are too long");
      }
      reference.appendReplacement(expanded, Matcher.quoteReplacement(value));
    }
    return reference.appendTail(expanded).toString();
  }

  /// Returns whether the image may have an entry point that does more than run the arguments.
  boolean hasUnknownEntryPoint() {
    return usesEntryPoint && !PLAIN_IMAGE.matcher(image).matches();
  }

  /// @throws CliException with the reason, if the container does anything else
  HttpCommand command() {
    String options = words.size() < 3 ? "" : String.join(" ", words.subList(0, words.size() - 1));
    boolean shell = options.matches("(\\S*/)?(ba|a|da)?sh( -[euxl]+)* -[euxl]*c[euxl]*");
    // Shell options make no difference to a single command.
    String script =
        shell ? words.getLast().replaceFirst("^\\s*set -[euxo]+( pipefail)? *[;\\n]", "") : "";
    if (!shell && (words.isEmpty() || !words.getFirst().matches("(.*/)?(curl|wget)"))) {
      throw CliException.badData("it runs a container");
    }
    List<String> command = shell ? ShellWords.split(script, environment) : words;
    return HttpCommand.of(command, environment, !image.matches("ubuntu|debian"));
  }
}
