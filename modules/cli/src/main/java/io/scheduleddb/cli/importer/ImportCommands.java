package io.scheduleddb.cli.importer;

import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.DocumentFile;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.OutputFormat;
import io.scheduleddb.cli.terminal.PrivateFile;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TextFile;
import io.scheduleddb.cli.terminal.YamlDocuments;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// The `import` commands. They change nothing on the server; their output is input for `apply`.
public final class ImportCommands {
  private ImportCommands() {}

  public static CommandSpec command() {
    return CommandBuilder.group(
        "import",
        "Convert the schedules of other schedulers to jobs.",
        List.of(
            common(
                    CommandBuilder.named("crontab", "Convert a crontab to jobs and print them.")
                        .arguments("FILE", "crontab file (- for standard input)", 1, 1)
                        .flag("--system", "entries have a user column, as in /etc/crontab"))
                .examples(
                    "crontab -l | scheduled-db import crontab - > jobs.yaml",
                    "scheduled-db apply -f jobs.yaml")
                .asks(ImportCommands::crontab),
            documents("cronjob", "Kubernetes CronJobs")
                .examples(
                    "kubectl get cronjobs -o yaml | scheduled-db import cronjob - > jobs.yaml")
                .asks(invocation ->
                    show(
                        new CronJobImporter(zone(invocation), target(invocation))
                            .read(documents(invocation)),
                        invocation)),
            documents("dkron", "Dkron jobs")
                .examples("curl -s dkron:8080/v1/jobs | scheduled-db import dkron - > jobs.yaml")
                .asks(invocation ->
                    show(
                        new DkronImporter(zone(invocation), target(invocation))
                            .read(documents(invocation)),
                        invocation)),
            documents("eventbridge", "EventBridge Scheduler schedules")
                .examples(
                    "aws scheduler get-schedule --name report | scheduled-db import eventbridge -"
                        + " \\\n--receiver http://10.0.0.7:9100 --commands commands.yaml > jobs.yaml")
                .asks(invocation ->
                    show(
                        new EventBridgeImporter(target(invocation)).read(documents(invocation)),
                        invocation)),
            CommandBuilder.named("quartz", "Convert Quartz triggers to jobs and print them.")
                .arguments(
                    "FILE",
                    "JSON file with the rows of the trigger tables (- for standard input)",
                    1,
                    1)
                .option(
                    "--url",
                    "URL",
                    "URL to call instead of the job class, with {job} for the job name; required")
                .option(
                    "--zone",
                    "ZONE",
                    "time zone for schedules that specify none (default: your time zone)")
                .option("-o, --output", "FORMAT", "output format: yaml or json (default: yaml)")
                .examples(
                    "scheduled-db import quartz triggers.json"
                        + " --url http://billing:8080/jobs/{job} > jobs.yaml")
                .asks(ImportCommands::quartz)));
  }

  private static CommandBuilder documents(String name, String source) {
    return common(
        CommandBuilder.named(name, "Convert " + source + " to jobs and print them.")
            .arguments("FILE", "YAML or JSON file (- for standard input)", 1, 1));
  }

  private static List<JsonValue> documents(Invocation invocation) {
    return DocumentFile.read(invocation.arguments().getFirst(), invocation.terminal());
  }

  private static CommandBuilder common(CommandBuilder command) {
    return command
        .option(
            "--zone", "ZONE", "time zone for schedules that specify none (default: your time zone)")
        .option(
            "--receiver",
            "URL",
            "URL of the scheduled-db run-commands receiver, for shell commands")
        .option(
            "--signing-secret",
            "NAME",
            "secret that signs calls to the receiver (default: run-commands)")
        .option("--commands", "FILE", "write the receiver's commands to this new file")
        .option("-o, --output", "FORMAT", "output format: yaml or json (default: yaml)");
  }

  private static String zone(Invocation invocation) {
    return invocation.option("--zone", invocation.terminal().zone().getId());
  }

  private static CommandTarget target(Invocation invocation) {
    return new CommandTarget(
        invocation.option("--receiver"), invocation.option("--signing-secret", "run-commands"));
  }

  private static int crontab(Invocation invocation) {
    String file = invocation.arguments().getFirst();
    boolean system =
        invocation.has("--system") || file.equals("/etc/crontab") || file.contains("/cron.d/");
    String text = TextFile.read(file, invocation.terminal());
    return show(
        new CrontabImporter(system, zone(invocation), target(invocation)).read(text), invocation);
  }

  private static int quartz(Invocation invocation) {
    String url = invocation.option("--url");
    if (url == null) {
      throw CliException.usage(
          "missing --url: specify the URL to call, such as http://billing:8080/jobs/{job}");
    }
    return show(new QuartzImporter(zone(invocation), url).read(documents(invocation)), invocation);
  }

  private static int show(ImportResult result, Invocation invocation) {
    Terminal terminal = invocation.terminal();
    OutputFormat format = OutputFormat.of(invocation.option("--output", "yaml"));
    writeCommands(result, invocation);
    RunComparison comparison = new RunComparison(invocation.server(), terminal);
    if (!result.jobs().isEmpty()) {
      terminal.say("Next scheduled times, before and after the import:");
    }
    result.jobs().forEach(comparison::show);
    result.notes().forEach(terminal::say);
    JsonArrayBuilder jobs = JsonDocuments.JSON.createArrayBuilder();
    result.jobs().forEach(each -> jobs.add(each.job()));
    JsonObjectBuilder document = JsonDocuments.JSON.createObjectBuilder().add("jobs", jobs);
    ResultPrinter.document(format, document.build(), terminal.out());
    return 0;
  }

  private static void writeCommands(ImportResult result, Invocation invocation) {
    String file = invocation.option("--commands");
    if (result.commands().isEmpty()) {
      return;
    }
    if (file == null) {
      throw CliException.usage(
          "missing --commands: specify a file for the commands that the receiver will run");
    }
    JsonObjectBuilder commands = JsonDocuments.JSON.createObjectBuilder();
    result.commands().forEach(commands::add);
    JsonObjectBuilder document = JsonDocuments.JSON.createObjectBuilder().add("commands", commands);
    try {
      Path path = Path.of(file);
      if (Files.exists(path)) {
        throw CliException.usage(file + " already exists");
      }
      // A command's environment may contain passwords.
      PrivateFile.write(path, YamlDocuments.write(YamlDocuments.plain(document.build())));
    } catch (IOException e) {
      throw CliException.usage("cannot write " + file + ": " + e.getMessage());
    }
  }
}
