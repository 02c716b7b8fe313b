package io.scheduleddb.consensus;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.consensus.config.ConsensusOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/// Measures the startup time and command throughput of a single node; not a test. The arguments are
/// threads, seconds and a directory, and `inFlight` is a system property. DESIGN.md shows how to
/// run it.
final class ReplicationSpeed {
  private ReplicationSpeed() {}

  public static void main(String[] arguments) throws Exception {
    int threads = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 64;
    int seconds = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 5;
    Path directory =
        arguments.length > 2
            ? Path.of(arguments[2])
            : Files.createTempDirectory(Path.of("target"), "speed");
    long begin = System.nanoTime();
    CountingStateMachine machine = new DiscardingStateMachine();
    ConsensusOptions options =
        TestNodes.options(directory, limits(Integer.getInteger("inFlight", 2)));
    try (RatisReplicator replicator = TestNodes.start(options, machine)) {
      System.out.printf("started after %d ms%n", (System.nanoTime() - begin) / 1_000_000);
      machine.terms.take();
      System.out.printf("leading after %d ms%n", (System.nanoTime() - begin) / 1_000_000);
      for (int round = 1; round <= seconds; round++) {
        int before = machine.entries.get();
        long done = replicate(replicator, threads);
        System.out.printf("%d commands/s in %d entries/s%n", done, machine.entries.get() - before);
      }
      System.out.printf("%d linearizable reads/s%n", read(replicator));
      begin = System.nanoTime();
    }
    System.out.printf("closed after %d ms%n", (System.nanoTime() - begin) / 1_000_000);
  }

  private static ConsensusOptions.Limits limits(int inFlight) {
    ConsensusOptions.Limits usual = ConsensusOptions.Limits.DEFAULT;
    return new ConsensusOptions.Limits(
        usual.waitingCommands(),
        usual.waitingBytes(),
        usual.batchCommands(),
        usual.batchBytes(),
        usual.commandBytes(),
        inFlight,
        usual.checkpointEntries(),
        usual.checkpointBytes(),
        usual.keptEntries());
  }

  private static long replicate(RatisReplicator replicator, int threads) {
    Command command = command();
    AtomicLong done = new AtomicLong();
    long end = System.nanoTime() + Duration.ofSeconds(1).toNanos();
    try (var pool = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().factory())) {
      for (int i = 0; i < threads; i++) {
        pool.execute(() -> {
          while (System.nanoTime() < end) {
            replicator.submit(command).join();
            done.incrementAndGet();
          }
        });
      }
    }
    return done.get();
  }

  private static long read(RatisReplicator replicator) {
    long end = System.nanoTime() + Duration.ofSeconds(1).toNanos();
    long count = 0;
    for (; System.nanoTime() < end; count++) {
      replicator.readable(Consistency.LINEARIZABLE).join();
    }
    return count;
  }

  /// Returns a command that takes about 300 bytes in the log.
  static JobCommand.CreateJob command() {
    Instant due = Instant.ofEpochMilli(1_790_000_000_123L);
    Target target =
        new Target.Http(
            "https://receiver.example.com/hooks/orders",
            "POST",
            List.of(new Target.Header("content-type", "application/json")),
            "{\"order\":\"" + "x".repeat(100) + "\"}",
            Target.Body.ENVELOPE,
            Duration.ofSeconds(30));
    Policies policies =
        new Policies(
            Policies.Misfire.FIRE_ALL, Policies.Overlap.SKIP, Policies.Guarantee.AT_LEAST_ONCE);
    JobSpec spec =
        new JobSpec(
            new JobId("0198c0de-0000-7000-8000-000000000001"),
            new Schedule.Once(due),
            Bounds.NONE,
            policies,
            target,
            RetryPolicy.FORMER_SHORT,
            new TreeMap<>(),
            null);
    return new JobCommand.CreateJob(spec, due, null, null);
  }

  /// Keeps only the count, so that the heap doesn't fill up.
  private static final class DiscardingStateMachine extends CountingStateMachine {
    @Override
    public List<List<Reply>> apply(List<LogEntry> batch) {
      var replies = super.apply(batch);
      commands.clear();
      times.clear();
      return replies;
    }
  }
}
