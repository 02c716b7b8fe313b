package io.scheduleddb.cli.importer;

import io.scheduleddb.cli.apply.PartialImport;
import io.scheduleddb.cli.importer.entry.CallUrl;
import io.scheduleddb.cli.importer.entry.ImportOptions;
import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.entry.SourceTimes;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.OutputFormat;
import io.scheduleddb.cli.terminal.PrivateFile;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TextFile;
import io.scheduleddb.cli.terminal.YamlDocuments;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.function.BiConsumer;

/// One run of an `import` command: reads the input, checks the jobs, and prints the results.
final class ImportRun {
  private static final String NAME = "[A-Za-z0-9._~-]{1,128}";

  private final Invocation invocation;
  private final Terminal terminal;

  ImportRun(Invocation invocation) {
    this.invocation = invocation;
    this.terminal = invocation.terminal();
  }

  /// Runs an importer on the input, and returns the exit code.
  int run(BiConsumer<String, ImportResult> importer) {
    OutputFormat format = OutputFormat.of(invocation.option("--output", "yaml"));
    ImportResult result;
    try {
      result = convert(importer);
    } catch (CliException e) {
      // The shell has already emptied the output file. Pruning with it would delete its jobs.
      ResultPrinter.document(
          format, PartialImport.document(List.of(), List.of("the import failed")), terminal.out());
      throw e;
    }
    result.notes().forEach(terminal::say);
    result.skipped().forEach(terminal::say);
    List<JsonObject> jobs = result.jobs().stream().map(ImportedJob::toJson).toList();
    ResultPrinter.document(format, PartialImport.document(jobs, result.skipped()), terminal.out());
    if (result.skipped().isEmpty()) {
      return 0;
    }
    terminal.say(
        "The output is partial, with %s and %d skipped. apply accepts it, but not with --prune."
            .formatted(CountText.of(jobs.size(), "job"), result.skipped().size()));
    return CliException.REFUSED;
  }

  private ImportResult convert(BiConsumer<String, ImportResult> importer) {
    ImportResult result = new ImportResult(options());
    String text = TextFile.read(invocation.arguments().getFirst(), terminal);
    if (text.isBlank()) {
      throw CliException.badData("the input is empty");
    }
    importer.accept(text, result);
    result.finish();
    if (result.jobs().isEmpty() && result.skipped().isEmpty()) {
      result.note("The input has no scheduled entries.");
    }
    ImportPreview preview = new ImportPreview(invocation.server(), result);
    preview.check(invocation.terminal());
    result.linkParents();
    if (result.jobs().stream().anyMatch(ImportedJob::hasNoTimeLimit)) {
      result.note(
          "Commands without a time limit get work_timeout: 30d and on_failure.overdue_after: 1d,"
              + " so a run that hangs is reported after a day, but isn't stopped.");
    }
    writeCommands(result);
    preview.print(terminal);
    return result;
  }

  private ImportOptions options() {
    ZoneId zone = null;
    try {
      zone = invocation.has("--zone") ? SourceTimes.zone(invocation.option("--zone", "")) : null;
    } catch (CliException e) {
      throw CliException.usage("--zone: " + e.text());
    }
    String receiver = url("--receiver");
    String queue = invocation.option("--queue");
    if (queue != null && (invocation.has("--receiver") || invocation.has("--signing-secret"))) {
      throw CliException.usage("--queue cannot be used with --receiver or --signing-secret");
    }
    if (queue != null && !queue.matches(NAME)) {
      throw CliException.usage(
          "--queue: \"" + queue + "\" must be 1 to 128 characters from A-Z a-z 0-9 . _ ~ -");
    }
    return new ImportOptions(
        terminal.now(),
        zone,
        terminal.zone(),
        receiver.isEmpty() ? null : receiver,
        secretName("--signing-secret", "run-commands"),
        queue);
  }

  /// Returns the value of an option that is a URL, or an empty string if the option is absent.
  String url(String option) {
    String url = invocation.option(option, "");
    try {
      if (invocation.has(option)
          && (!CallUrl.parse(url).credentials().isEmpty() || url.contains("#"))) {
        throw CliException.usage("the URL must not contain credentials or a fragment");
      }
    } catch (CliException e) {
      throw CliException.usage(option + ": " + e.text());
    }
    return url;
  }

  String secretName(String option, String otherwise) {
    String name = invocation.option(option, otherwise);
    if (!name.matches(NAME)) {
      throw CliException.usage(option + " must be the name of a stored secret, not its value");
    }
    return name;
  }

  private void writeCommands(ImportResult result) {
    JsonObjectBuilder builder = JsonDocuments.JSON.createObjectBuilder();
    for (ImportedJob job : result.jobs()) {
      JsonObject command = job.command();
      if (command != null) {
        builder.add(job.id(), command);
      }
    }
    JsonObject commands = builder.build();
    if (commands.isEmpty()) {
      return;
    }
    String file = invocation.option("--commands");
    if (file == null) {
      throw CliException.usage("missing --commands: specify a file for the shell commands");
    }
    String queue = invocation.option("--queue");
    result.note(
        queue == null
            ? "A command that takes more than 1h keeps running, but its execution ends as timeout."
                + " With --queue instead of --receiver, commands have no such limit."
            : "To run the commands: scheduled-db work --queue " + queue + " --config " + file);
    try {
      Path path = Path.of(file);
      if (Files.exists(path)) {
        throw CliException.usage(file + " already exists");
      }
      // A command's environment may contain passwords.
      JsonObject document =
          JsonDocuments.JSON.createObjectBuilder().add("commands", commands).build();
      PrivateFile.write(path, YamlDocuments.write(document));
    } catch (IOException e) {
      throw CliException.usage("cannot write " + file + ": " + e.getMessage());
    }
  }
}
