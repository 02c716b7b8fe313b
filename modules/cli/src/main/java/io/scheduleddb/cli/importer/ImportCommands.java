package io.scheduleddb.cli.importer;

import io.scheduleddb.cli.importer.source.CronJobImporter;
import io.scheduleddb.cli.importer.source.CrontabImporter;
import io.scheduleddb.cli.importer.source.DkronImporter;
import io.scheduleddb.cli.importer.source.EventBridgeImporter;
import io.scheduleddb.cli.importer.source.QuartzImporter;
import io.scheduleddb.cli.importer.source.VercelImporter;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// The `import` commands. They change nothing on the server; their output is input for `apply`.
public final class ImportCommands {
  private static final String DOCUMENTS = "YAML or JSON file";
  private static final String ZONE = "time zone for schedules that specify none (default: %s)";

  private ImportCommands() {}

  public static CommandSpec command() {
    return CommandBuilder.group(
        "import",
        "Convert the schedules of other schedulers to jobs.",
        List.of(crontab(), cronJob(), dkron(), eventBridge(), quartz(), vercel()));
  }

  private static CommandSpec crontab() {
    return withReceiver(importer("crontab", "a crontab", "crontab file"))
        .flag("--system", "entries have a user column, as in /etc/crontab")
        .option("--zone", "ZONE", ZONE.formatted("your time zone"))
        .examples(
            "crontab -l | scheduled-db import crontab - > jobs.yaml",
            "scheduled-db apply -f jobs.yaml")
        .runsAgainstServer(invocation -> {
          String file = invocation.arguments().getFirst();
          boolean system =
              invocation.has("--system") || file.matches("(.*/)?(etc/crontab|cron\\.d/.*)");
          return new ImportRun(invocation)
              .run((text, result) -> new CrontabImporter(system, result).read(text));
        });
  }

  private static CommandSpec cronJob() {
    return withReceiver(importer("cronjob", "Kubernetes CronJobs", DOCUMENTS))
        .option("--zone", "ZONE", ZONE.formatted("UTC"))
        .examples("kubectl get cronjobs -o yaml | scheduled-db import cronjob - > jobs.yaml")
        .runsAgainstServer(invocation ->
            new ImportRun(invocation)
                .run((text, result) -> new CronJobImporter(result).read(text)));
  }

  private static CommandSpec dkron() {
    return withReceiver(importer("dkron", "Dkron jobs", DOCUMENTS))
        .option("--zone", "ZONE", ZONE.formatted("UTC"))
        .examples("curl -s dkron:8080/v1/jobs | scheduled-db import dkron - > jobs.yaml")
        .runsAgainstServer(invocation ->
            new ImportRun(invocation).run((text, result) -> new DkronImporter(result).read(text)));
  }

  private static CommandSpec eventBridge() {
    return withReceiver(importer("eventbridge", "EventBridge schedules and rules", DOCUMENTS))
        .option("--url", "URL", "URL to call instead of the targets, with {job} for the name")
        .option("--zone", "ZONE", "has no effect: schedules that specify no time zone are in UTC")
        .examples(
            "aws scheduler get-schedule --name report | scheduled-db import eventbridge -"
                + " \\\n--receiver http://10.0.0.7:9100 --commands commands.yaml > jobs.yaml")
        .runsAgainstServer(invocation -> {
          ImportRun run = new ImportRun(invocation);
          return run.run(
              (text, result) -> new EventBridgeImporter(run.url("--url"), result).read(text));
        });
  }

  private static CommandSpec quartz() {
    return importer(
            "quartz", "Quartz triggers", "XML job file, or rows of the trigger tables as JSON")
        .option(
            "--url",
            "URL",
            "URL to call instead of the job class, with {job} and {group}; required")
        .option("--zone", "ZONE", ZONE.formatted("your time zone"))
        .examples(
            "scheduled-db import quartz quartz_jobs.xml --url 'http://billing:8080/jobs/{job}' > jobs.yaml")
        .runsAgainstServer(invocation -> {
          ImportRun run = new ImportRun(invocation);
          return run.run((text, result) ->
              QuartzImporter.read(
                  text, requiredUrl(run, "http://billing:8080/jobs/{job}"), result));
        });
  }

  private static CommandSpec vercel() {
    return importer("vercel", "the crons of a Vercel project", "vercel.json")
        .option("--url", "URL", "URL of the application, to which each path is appended; required")
        .option("--secret", "NAME", "stored secret that holds CRON_SECRET (default: cron-secret)")
        .flag("--no-secret", "send no Authorization header")
        .examples(
            "printf %s \"$CRON_SECRET\" | scheduled-db secrets set cron-secret",
            "scheduled-db import vercel vercel.json --url http://web:3000 > jobs.yaml")
        .runsAgainstServer(ImportCommands::vercel);
  }

  private static int vercel(Invocation invocation) {
    ImportRun run = new ImportRun(invocation);
    return run.run((text, result) -> {
      if (invocation.has("--secret") && invocation.has("--no-secret")) {
        throw CliException.usage("--secret and --no-secret cannot be used together");
      }
      String secret =
          invocation.has("--no-secret") ? "" : run.secretName("--secret", "cron-secret");
      new VercelImporter(requiredUrl(run, "http://web:3000"), secret, result).read(text);
    });
  }

  private static String requiredUrl(ImportRun run, String example) {
    String url = run.url("--url");
    if (url.isEmpty()) {
      throw CliException.usage("missing --url: specify the URL to call, such as " + example);
    }
    return url;
  }

  private static CommandBuilder importer(String name, String source, String file) {
    return CommandBuilder.named(name, "Convert " + source + " to jobs and print them.")
        .arguments("FILE", file + " (- for standard input)", 1, 1)
        .option("-o, --output", "FORMAT", "output format: yaml or json (default: yaml)");
  }

  private static CommandBuilder withReceiver(CommandBuilder command) {
    return command
        .option("--queue", "NAME", "queue from which scheduled-db work fetches shell commands")
        .option(
            "--receiver",
            "URL",
            "URL of the scheduled-db run-commands receiver, instead of --queue")
        .option(
            "--signing-secret",
            "NAME",
            "secret that signs calls to the receiver (default: run-commands)")
        .option("--commands", "FILE", "write the shell commands to this new file");
  }
}
