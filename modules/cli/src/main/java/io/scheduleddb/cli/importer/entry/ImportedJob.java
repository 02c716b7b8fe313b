package io.scheduleddb.cli.importer.entry;

import io.scheduleddb.cli.importer.cron.SourceCron;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The job for one entry of another scheduler, while an importer builds it. It starts without the
/// server's defaults: it isn't retried, may overlap, and has the longest timeout. Values that
/// exceed a limit of the server are reduced with a note, or rejected with [CliException].
public final class ImportedJob {
  private static final Duration MAX_TIMEOUT = Duration.ofHours(1);
  private static final Duration MAX_WORK_TIMEOUT = Duration.ofDays(30);
  private static final Duration MAX_JITTER = Duration.ofHours(24);

  private final String origin;
  private final ImportOptions options;
  private final ImportedSchedule schedule;
  private final Map<String, JsonValue> fields = new LinkedHashMap<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private final List<String> names = new ArrayList<>();
  private @Nullable JsonObject command;
  private Retries retries = Retries.NONE;
  private String calendar = "";
  private String id = "";
  private boolean hasNoTimeLimit;

  ImportedJob(String origin, ImportOptions options) {
    this.origin = origin;
    this.options = options;
    this.schedule = new ImportedSchedule(options.now());
    set("overlap_policy", "allow");
    timeout(MAX_TIMEOUT);
    retry(Retries.NONE);
  }

  /// Proposes IDs in order of preference. If another entry proposes the same ID, the next one in
  /// the list is tried.
  public void name(String... candidates) {
    names.addAll(List.of(candidates));
  }

  public void set(String field, String value) {
    set(field, JsonDocuments.JSON.createValue(value));
  }

  public void set(String field, JsonValue value) {
    fields.put(field, value);
  }

  /// Sets a descriptive field unless the text is empty, and shortens the text if necessary.
  public void describe(String field, String text, int maxLength) {
    String line = text.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
    if (line.length() > maxLength) {
      note(field + " was shortened to " + maxLength + " characters");
      boolean splitsPair = Character.isHighSurrogate(line.charAt(maxLength - 1));
      line = line.substring(0, splitsPair ? maxLength - 1 : maxLength);
    }
    if (!line.isEmpty()) {
      set(field, line);
    }
  }

  /// Records how the job behaves differently from the entry.
  public void note(String note) {
    notes.add(note);
  }

  public ImportedSchedule schedule() {
    return schedule;
  }

  /// Sets the time limit of an attempt. Zero means none.
  public void timeout(Duration timeout) {
    if (usesWorker()) {
      workTimeout(timeout);
      return;
    }
    boolean tooLong = timeout.compareTo(MAX_TIMEOUT) > 0;
    if (tooLong) {
      note("its timeout of " + SourceTimes.text(timeout) + " exceeds a job's limit of 1h");
    }
    set("timeout", SourceTimes.text(tooLong || timeout.toMillis() <= 0 ? MAX_TIMEOUT : timeout));
  }

  private void workTimeout(Duration timeout) {
    boolean tooLong = timeout.compareTo(MAX_WORK_TIMEOUT) > 0;
    if (tooLong) {
      note("its timeout of " + SourceTimes.text(timeout) + " exceeds a job's limit of 30 days");
    }
    fields.remove("timeout");
    hasNoTimeLimit = timeout.toMillis() <= 0;
    set("work_timeout", tooLong || hasNoTimeLimit ? "30d" : SourceTimes.text(timeout));
  }

  /// Returns whether a worker runs the entry without a time limit. A running execution is healthy
  /// within its `work_timeout`, so such a job gets an `overdue_after` of one day.
  public boolean hasNoTimeLimit() {
    return hasNoTimeLimit;
  }

  /// Returns whether the job's command will be run by `work`.
  public boolean usesWorker() {
    return command != null && options.queue() != null;
  }

  /// Returns the name of the program that will run the job's command.
  public String runner() {
    return options.runner();
  }

  public void retry(Retries retries) {
    this.retries = retries;
    if (retries.attempts() > Retries.MAX_ATTEMPTS) {
      note(
          "its %d attempts exceed a job's limit of %d"
              .formatted(retries.attempts(), Retries.MAX_ATTEMPTS));
    }
    set("retry", (usesWorker() ? retries.forWorker() : retries).toJson());
  }

  /// Sets the largest random delay. Call it after setting the schedule.
  public void jitter(Duration delay) {
    Duration gap = schedule.shortestGap();
    Duration limit = gap.compareTo(MAX_JITTER) > 0 ? MAX_JITTER : gap;
    Duration jitter = delay.compareTo(limit) < 0 ? delay : limit.dividedBy(2);
    if (!jitter.equals(delay)) {
      note(
          "its random delay of %s was reduced to %s, to fit between two executions"
              .formatted(SourceTimes.text(delay), SourceTimes.text(jitter)));
    }
    if (jitter.isPositive()) {
      set("jitter", SourceTimes.text(jitter));
    }
  }

  /// Makes the job call a URL that the source scheduler called.
  public void call(ImportedCall call) {
    fields.putAll(call.fields());
    if (call.url().isLoopback()) {
      note(call.url().host() + " now means the node that makes the call; check webhook_url");
    }
  }

  /// Makes the job run a command through `work` or the `run-commands` receiver.
  ///
  /// @param reason why the job can't be an HTTP call, for the message if there is neither
  public void run(ReceiverCommand run, String reason) {
    if (options.receiver() == null && options.queue() == null) {
      throw CliException.badData(reason + ", so it requires --receiver or --queue; see --help");
    }
    command = run.toJson();
    if (usesWorker()) {
      workTimeout(Duration.ZERO);
      retry(retries);
    }
  }

  /// Names the calendar that the job excludes if the server has it.
  public void excludeCalendar(String name) {
    calendar = name;
  }

  public String calendar() {
    return calendar;
  }

  /// Returns the entry's location, such as `line 4`.
  public String origin() {
    return origin;
  }

  public String id() {
    return id;
  }

  void assignId(String assigned) {
    id = assigned;
  }

  List<String> names() {
    return names;
  }

  public List<String> notes() {
    SourceCron cron = schedule.cron();
    List<String> all = new ArrayList<>(cron == null ? List.of() : cron.notes());
    all.addAll(notes);
    return all;
  }

  /// Returns the entry for the file of commands, or null if the job makes the call itself.
  public @Nullable JsonObject command() {
    return command;
  }

  /// Returns the job in the format that `apply` accepts.
  public JsonObject toJson() {
    JsonObjectBuilder job = JsonDocuments.JSON.createObjectBuilder().add("id", id);
    schedule.fields().forEach(job::add);
    if (usesWorker()) {
      job.add("queue", options.queue()).add("handler", id).add("worker_absence", "misfire");
    } else if (command != null) {
      String receiver = String.valueOf(options.receiver());
      job.add("webhook_url", receiver.replaceFirst("/+$", "") + "/" + id)
          .add("signing_secret", options.signingSecret());
    }
    fields.forEach(job::add);
    if (hasNoTimeLimit) {
      job.add("on_failure", JsonDocuments.JSON.createObjectBuilder().add("overdue_after", "1d"));
    }
    return job.build();
  }
}
