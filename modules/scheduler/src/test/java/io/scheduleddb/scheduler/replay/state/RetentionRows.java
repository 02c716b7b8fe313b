package io.scheduleddb.scheduler.replay.state;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.schema.JobSpecCodec;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.api.store.ExecutionSeries;
import io.scheduleddb.api.store.ExecutionTotals;
import io.scheduleddb.api.store.HandlerStatistics;
import io.scheduleddb.api.store.PastSpecStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/// Past specs, statistics, storage usage and the marks of early purging.
final class RetentionRows {
  private RetentionRows() {}

  static void addPastSpecs(long job, LogEntry last, Rows rows) {
    PastSpecStore.Used current = rows.reader().pastSpecs().usedBy(job, last.position().index());
    rows.put(
        "past_specs " + job, new Fields().add("tracked", current != null && current.certain()));
    PastSpecStore.Writer store = rows.writer().pastSpecs();
    for (PastSpecStore.Replaced past = store.before(job, Long.MAX_VALUE);
        past != null;
        past = store.before(job, past.index())) {
      rows.put(
          "past_spec " + job + " " + past.index(),
          new Fields().add("encoded", JobSpecCodec.bytes(past.spec())).add("replaced", past.at()));
    }
  }

  static void add(Set<JobId> jobIds, LogEntry last, Rows rows) {
    EarlyPurgeStore.Reader purge = rows.reader().earlyPurge();
    rows.put("early_purge", new Fields().add("new_cluster", purge.isNewCluster()));
    for (JobId id : jobIds) {
      rows.put("purged " + id.value(), new Fields().add("through", purge.purgedThrough(id)));
    }
    Set<NamespaceName> names = new HashSet<>(Set.of(NamespaceName.DEFAULT));
    rows.reader().namespaces().namespaces("", Rows.ALL).forEach(each -> names.add(each.name()));
    for (NamespaceName name : names) {
      addStatistics(name, last.time(), rows);
      addHandlerStatistics(name, last.time(), rows);
      // The store derives the usage in every format, but earlier releases couldn't report it.
      if (last.format() >= LogFormat.VERSION_1_1) {
        rows.reader()
            .namespaces()
            .usage(name)
            .bytes()
            .forEach((kind, bytes) ->
                rows.put(
                    "usage " + name.value() + " " + kind.text(), new Fields().add("bytes", bytes)));
      }
    }
  }

  private static void addHandlerStatistics(NamespaceName name, Instant now, Rows rows) {
    HandlerStatistics statistics =
        new HandlerStatistics(
            new HandlerStatistics.Filter(name, Set.of(), null),
            ExecutionSeries.endingAt(now, Duration.ofDays(1), 2));
    rows.reader().statistics().addHandlers(statistics);
    statistics
        .byHandler()
        .forEach((key, totals) -> {
          Fields fields =
              new Fields()
                  .add("calls", totals.calls())
                  .add("failed_calls", totals.failedCalls())
                  .add("mean_wait_millis", totals.meanQueueWait().toMillis());
          for (Outcome outcome : Outcome.values()) {
            fields.add(outcome.text(), totals.count(outcome));
          }
          rows.put("handler " + name.value() + " " + key.queue() + " " + key.handler(), fields);
        });
  }

  private static void addStatistics(NamespaceName name, Instant now, Rows rows) {
    ExecutionSeries series = ExecutionSeries.endingAt(now, Duration.ofDays(1), 2);
    rows.reader().statistics().addNamespace(name, series);
    ExecutionTotals totals = series.total();
    rows.put(
        "calls " + name.value(),
        new Fields()
            .add("mean_millis", totals.meanResponseTime().toMillis())
            .add("max_lateness_millis", totals.lateness(1).toMillis())
            .add("waits", totals.waits())
            .add("failed", totals.failedCalls())
            .add("count", totals.calls()));
    for (Outcome outcome : Outcome.values()) {
      rows.put(
          "outcomes " + name.value() + " " + outcome.text(),
          new Fields().add("count", totals.count(outcome)));
    }
  }
}
