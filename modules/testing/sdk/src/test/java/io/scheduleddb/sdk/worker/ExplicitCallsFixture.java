package io.scheduleddb.sdk.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.Execution;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Outcome;
import io.scheduleddb.client.Step;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.client.Worker;
import io.scheduleddb.junit.ScheduledDbExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Runs one handler per job on a test node, and fails a test whose handler causes a warning.
@Timeout(60)
abstract class ExplicitCallsFixture {
  static final Instant START = Instant.parse("2027-03-01T00:00:00Z");
  static final Duration HOUR = Duration.ofHours(1);
  static final Duration DAY = Duration.ofDays(1);

  @RegisterExtension
  static final ScheduledDbExtension NODE = ScheduledDbExtension.startingAt(START);

  private static final Logger LOG = Logger.getLogger("io.scheduleddb.client");

  final List<String> effects = new CopyOnWriteArrayList<>();
  final List<String> warnings = new CopyOnWriteArrayList<>();
  final ExecutorService threads = Executors.newCachedThreadPool();
  Worker worker;

  private final Map<String, WorkHandler> handlers = new ConcurrentHashMap<>();
  private final Handler recorder =
      new Handler() {
        @Override
        public void publish(LogRecord entry) {
          if (entry.getMessage().matches("The handler (\"h\"|completed) .*")) {
            warnings.add(entry.getMessage());
          }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  @BeforeEach
  void startRecording() {
    // Spring tests in the same JVM raise the level of the root logger.
    LOG.setLevel(Level.WARNING);
    LOG.addHandler(recorder);
    startWorker();
  }

  @AfterEach
  void stopRecording() {
    threads.shutdownNow();
    LOG.removeHandler(recorder);
    LOG.setLevel(null);
    assertEquals(List.of(), warnings);
  }

  void startWorker() {
    worker =
        NODE.startWorker(
            NODE.client().worker("q").handle("h", job -> handlers.get(job.jobId()).handle(job)));
  }

  void start(String id, WorkHandler handler) {
    start(NewJob.now(), id, handler);
  }

  void start(NewJob job, String id, WorkHandler handler) {
    handlers.put(id, handler);
    NODE.client().jobs().create(job.id(id).queue("q").handler("h"));
    NODE.advance(Duration.ZERO);
  }

  void note(JobContext job, String effect) throws Exception {
    job.step(effect, () -> effects.add(effect));
  }

  static Execution execution(String id) {
    return NODE.client().executions().get(id, id + "@" + START.toEpochMilli());
  }

  static List<Step> steps(String id) {
    return NODE.client().executions().steps(execution(id).executionId());
  }

  static List<String> stepNames(String id) {
    return steps(id).stream().map(each -> each.name() + " " + each.use()).toList();
  }

  void assertCompletedWith(String... expected) {
    assertEquals(List.of(expected), effects);
    assertEquals(
        Optional.of(Outcome.COMPLETED), execution("a").outcome(), execution("a")::toString);
  }

  /// Asserts that the first attempt has ended the execution.
  static void assertFailedWith(String id, String text) {
    Execution failed = execution(id);
    assertEquals(Optional.of(Outcome.FAILED), failed.outcome(), failed::toString);
    assertEquals(1, failed.attempts().size());
    String error = failed.attempts().getFirst().errorMessage().orElseThrow();
    assertTrue(error.contains(text), error);
  }
}
