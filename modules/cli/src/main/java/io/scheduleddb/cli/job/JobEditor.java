package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.connection.ServerResponse;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CellText;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.DocumentFile;
import io.scheduleddb.cli.terminal.OperatingSystem;
import io.scheduleddb.cli.terminal.SourceValue;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.YamlDocuments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// Opens a job in the user's editor. If the server rejects the result, the editor reopens with the
/// reason at the top, so no edits are lost.
final class JobEditor {
  private static final String HINT =
      """
      # Edit the job, then save and close the editor. To cancel, leave the file unchanged.
      """;

  private static final String FILE = "this file";

  private JobEditor() {}

  static int edit(Invocation invocation) {
    String id = JobIds.of(invocation.arguments().getFirst());
    RequestUrl url = RequestUrl.of("jobs", id);
    ServerResponse stored = invocation.server().get(url);
    String old =
        YamlDocuments.write(
            JobDocuments.editable(JobDocuments.withoutDefaultDstOverlap(stored.body())));
    Terminal terminal = invocation.terminal();
    String text = HINT + old;
    while (true) {
      String before = text;
      text = runEditor(text, terminal);
      if (text.equals(before) || withoutComments(text).equals(old)) {
        terminal.out().println("job/" + id + " unchanged");
        return text.equals(before) && !withoutComments(text).equals(old) ? CliException.REFUSED : 0;
      }
      // When the editor reopens, an error message replaces the comment on the first line. The "#"
      // line below stands in for it, so that the error's line numbers match that file.
      String body = withoutComments(text);
      try {
        save(id, "#\n" + body, stored.revision(), invocation);
        terminal.out().println("job/" + id + " changed");
        return 0;
      } catch (RefusedException e) {
        terminal.say("Your version:");
        body.lines().forEach(terminal::say);
        throw new CliException(
            CliException.REFUSED, "job/" + id + " was modified concurrently by another client");
      } catch (CliException e) {
        text = "# " + CellText.clean(e.text()) + "\n" + body;
      }
    }
  }

  /// @throws RefusedException if another client changed the job
  /// @throws CliException for every error that the user can correct or retry
  private static void save(String id, String text, String revision, Invocation invocation) {
    SourceValue job = DocumentFile.single(YamlDocuments.parse(text, FILE), FILE, "job");
    try {
      invocation.server().send("PUT", RequestUrl.of("jobs", id), job.value(), "If-Match", revision);
    } catch (RefusedException e) {
      if (e.isChanged()) {
        throw e;
      }
      throw CliException.badData("Rejected by the server: " + e.at(job, "job/" + id).text());
    }
  }

  private static String withoutComments(String text) {
    return text.lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }

  private static String runEditor(String text, Terminal terminal) {
    String editor = terminal.variable("VISUAL");
    editor = editor == null ? terminal.variable("EDITOR") : editor;
    editor = editor == null ? (OperatingSystem.isWindows() ? "notepad" : "vi") : editor;
    try {
      Path file = Files.createTempFile("scheduled-db-", ".yaml");
      try {
        Files.writeString(file, text);
        // Use a shell, because the variable may include options.
        List<String> command =
            OperatingSystem.isWindows()
                ? List.of("cmd", "/s", "/c", "\"%s \"%s\"\"".formatted(editor, file))
                : List.of("sh", "-c", editor + " \"$1\"", "sh", file.toString());
        int exitCode = new ProcessBuilder(command).inheritIO().start().waitFor();
        if (exitCode != 0) {
          throw CliException.usage("the editor \"" + editor + "\" exited with code " + exitCode);
        }
        return Files.readString(file);
      } finally {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw CliException.usage("cannot run the editor \"" + editor + "\": " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CliException.usage("interrupted");
    }
  }
}
