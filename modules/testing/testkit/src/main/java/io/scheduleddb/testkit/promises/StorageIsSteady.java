package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Successes, idempotency keys and purge marks last as long as they are needed and no longer, a
/// namespace's records are bounded, and the audit log accounts for every create.
public final class StorageIsSteady extends Promise {
  /// The `keep_completed` of the history's queue.
  public static final Duration KEEP = Duration.ofSeconds(70);

  /// The length of the keys with which a tenant exhausts the smallest allowance.
  public static final int LARGE_KEY_LENGTH = 600_000;

  private static final int MAX_LARGE_KEYS = 4;

  /// The shortest age at which the log may show a purge. The clock that selects a success can be
  /// ahead, and after a failover, the clock that stamps the command can be behind.
  private final Duration minLoggedAge;

  private final Map<String, JobCommand.CreateJob> creates = new LinkedHashMap<>();
  private final Set<JobId> changedByUsers = new HashSet<>();
  private final Set<String> largeKeys = new HashSet<>();

  /// @param isShortOfSpace whether disk pressure or a quota can purge a success after a minute
  /// @param reachesLimit whether it can go beyond a limit, where the minute becomes five seconds
  public StorageIsSteady(boolean isShortOfSpace, boolean reachesLimit) {
    Duration minAge = isShortOfSpace ? Duration.ofSeconds(reachesLimit ? 5 : 60) : KEEP;
    minLoggedAge = minAge.minusMillis(2L * SimulationSettings.CLOCK_OFF_MS);
  }

  /// Checks a command when it is first applied.
  public void logged(Command command, Reply reply, Instant now) {
    switch (command) {
      case JobCommand.CreateJob create
          when reply instanceof Reply.Stored stored && stored.created() ->
          check(
              creates.put(create.fingerprint(), create) == null,
              "a retry created a second job",
              create);
      case HistoryCommand.PurgeSuccesses(var executions) ->
          executions.forEach(each ->
              check(
                  !each.at().plus(minLoggedAge).isAfter(now),
                  "a success was purged too early",
                  each));
      case JobCommand.UseKey(var key) when reply instanceof Reply.Done -> {
        largeKeys.add(key.fingerprint());
        check(largeKeys.size() <= MAX_LARGE_KEYS, "a namespace exceeded its allowance", largeKeys);
      }
      case JobCommand.DeleteJob _,
          JobCommand.ReplaceJob _,
          JobCommand.CancelJob _,
          ManualRunCommand.TriggerJob _,
          ManualRunCommand.RedeliverExecution _ ->
          changedByUsers.add(new JobId(Objects.requireNonNull(command.auditSubject())));
      default -> {}
    }
  }

  /// Checks the leader's store once no retry can arrive anymore.
  public void ended(JobStore.Reader store) {
    for (JobCommand.CreateJob create : creates.values()) {
      String key = create.idempotencyKey();
      check(
          key == null || key.startsWith("sdb-retry") == (store.idempotencyKey(key) == null),
          "a key has the wrong lifetime",
          key);
      JobId id = create.spec().id();
      Job job = store.job(id);
      if (!changedByUsers.contains(id)) {
        check(job == null || job.status() != JobStatus.COMPLETED, "an old success was kept", job);
        check(
            (store.earlyPurge().purgedThrough(id) != null)
                == (job == null && create.idOrigin() == IdOrigin.CALLER),
            "a purge mark has the wrong lifetime",
            create);
      }
    }
    int audited =
        store
            .audit()
            .records(AuditFilter.NONE, Long.MAX_VALUE, Integer.MAX_VALUE)
            .records()
            .stream()
            .mapToInt(each -> each.entry().count())
            .sum();
    check(
        audited == creates.size(), "the audit log miscounts the creates", audited, creates.size());
  }
}
