package io.scheduleddb.cli.importer.shell;

import io.scheduleddb.cli.importer.entry.ImportedCall;
import io.scheduleddb.cli.importer.entry.Retries;
import io.scheduleddb.cli.terminal.CliException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// What a `curl` or `wget` command does.
///
/// @param timeout the time limit of an attempt, or zero if there is none
/// @param retries the retries that the program itself makes
/// @param failsOnStatus whether the program fails if the response has an error status
/// @param notes how a job that makes the call behaves differently
public record HttpCommand(
    ImportedCall call,
    Duration timeout,
    Retries retries,
    boolean failsOnStatus,
    List<String> notes) {
  public static final String REDIRECTS = "redirects are not followed; use the final URL";

  public HttpCommand {
    notes = List.copyOf(notes);
  }

  /// Interprets a command.
  ///
  /// @param environment the program's variables
  /// @param busyBox whether `wget` is BusyBox's, which doesn't retry
  /// @throws CliException with the reason, if the command does anything that a job can't do itself
  public static HttpCommand of(
      List<String> words, Map<String, String> environment, boolean busyBox) {
    String program = words.isEmpty() ? "" : words.getFirst();
    HttpCommand command =
        switch (program.substring(program.lastIndexOf('/') + 1)) {
          case "curl" -> new CurlParser().parse(words.subList(1, words.size()));
          case "wget" -> new WgetParser(busyBox).parse(words.subList(1, words.size()));
          default -> throw ShellWords.needsShell();
        };
    for (String name : environment.keySet()) {
      if (name.matches("(?i)(https?|all)_proxy|CURL_\\w+|SSL_CERT_\\w+|WGETRC")) {
        throw CliException.badData("the variable " + name + " affects its call");
      }
    }
    return command;
  }
}
