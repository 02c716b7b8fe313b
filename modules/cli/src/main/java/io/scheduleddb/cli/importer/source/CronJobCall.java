package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.CallUrl;
import io.scheduleddb.cli.importer.entry.ImportedCall;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.entry.Retries;
import io.scheduleddb.cli.importer.entry.SourceFields;
import io.scheduleddb.cli.importer.shell.HttpCommand;
import io.scheduleddb.cli.terminal.CliException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The job template of a CronJob that does nothing but make one HTTP call.
final class CronJobCall {
  private static final int DEFAULT_BACKOFF_LIMIT = 6;

  private final SourceFields spec;
  private final SourceFields pod;
  private final CronJobContainer container;
  private final HttpCommand command;

  /// @throws CliException with the reason, if the template does anything else
  CronJobCall(SourceFields jobTemplate) {
    jobTemplate.ignore("metadata");
    spec = jobTemplate.object("spec");
    spec.ignore("ttlSecondsAfterFinished", "podReplacementPolicy");
    spec.ignoreDefault("completionMode", "NonIndexed");
    spec.ignoreDefault("suspend", "false");
    spec.ignoreDefault("manualSelector", "false");
    if (spec.count("parallelism", 1) != 1 || spec.count("completions", 1) != 1) {
      throw CliException.badData("it runs several pods");
    }
    spec.object("template").ignore("metadata");
    pod = spec.object("template").object("spec");
    pod.ignore(
        "restartPolicy",
        "schedulerName",
        "securityContext",
        "terminationGracePeriodSeconds",
        "nodeSelector",
        "tolerations",
        "affinity",
        "priorityClassName",
        "imagePullSecrets",
        "automountServiceAccountToken",
        "enableServiceLinks");
    pod.ignoreDefault("dnsPolicy", "ClusterFirst");
    List<SourceFields> containers = pod.objects("containers");
    if (containers.size() != 1 || pod.has("initContainers")) {
      throw CliException.badData("it doesn't run exactly one container");
    }
    container = new CronJobContainer(containers.getFirst());
    command = container.command();
  }

  void applyTo(ImportedJob job, String namespace) {
    job.call(qualified(command.call(), namespace, job));
    command.notes().forEach(job::note);
    if (container.hasUnknownEntryPoint()) {
      job.note("its image may have an entry point that does more than run args");
    }
    Duration deadline = Duration.ofSeconds(spec.count("activeDeadlineSeconds", 0));
    Duration podDeadline = Duration.ofSeconds(pod.count("activeDeadlineSeconds", 0));
    Stream.of(command.timeout(), deadline, podDeadline)
        .filter(Duration::isPositive)
        .min(Duration::compareTo)
        .ifPresent(job::timeout);
    job.retry(retries(deadline, job));
  }

  /// Kubernetes retries after 10 s, doubling up to 6 minutes, if the program exits with an error.
  private Retries retries(Duration deadline, ImportedJob job) {
    long pods = spec.count("backoffLimit", DEFAULT_BACKOFF_LIMIT) + 1L;
    Retries own = command.retries();
    if (pods == 1) {
      return new Retries(
          own.attempts(),
          own.initial(),
          own.max(),
          own.on(),
          deadline.isPositive() ? deadline : own.maxAge());
    }
    if (own.attempts() > 1) {
      job.note("the retries of the command and of the pod are combined into one policy");
    }
    List<String> failures = command.failsOnStatus() ? Retries.ERRORS : Retries.NO_RESPONSE;
    return new Retries(
        pods * own.attempts(),
        Duration.ofSeconds(10),
        Duration.ofMinutes(6),
        own.attempts() > 1
            ? Stream.concat(failures.stream(), own.on().stream()).distinct().toList()
            : failures,
        deadline.isPositive() ? deadline : null);
  }

  /// Adds the namespace to the short name of a Service, which resolves only within its namespace.
  private static ImportedCall qualified(ImportedCall call, String namespace, ImportedJob job) {
    CallUrl url = call.url();
    if (url.isLoopback() || !url.host().matches("[\\w-]+")) {
      return call;
    }
    if (namespace.isEmpty() || url.scheme().equals("https")) {
      job.note(url.host() + " resolves only in the CronJob's namespace; check webhook_url");
      return call;
    }
    String host = url.host() + "." + namespace;
    job.note(
        url.host()
            + " was changed to "
            + host
            + ", which resolves in all namespaces of the cluster");
    return call.withUrl(url.withHost(host));
  }
}
