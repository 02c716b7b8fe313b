package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.springframework.test.util.ReflectionTestUtils.invokeMethod;

import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Task;
import io.scheduleddb.junit.ReceivedCall;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.outbox.OutboxStatus;
import io.scheduleddb.sdk.TestDatabase;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs a released outbox and the current one on one table. `outbox-1.1.jar` and `outbox-1.2.jar`
/// hold the classes and resources of that module in those releases.
class ReleasedRelayIT extends OutboxTestBase {
  private URLClassLoader loader;
  private Object released;

  @Override
  void connect(TestDatabase kind) throws Exception {
    connect(kind, "1.1");
  }

  private void connect(TestDatabase kind, String release) throws Exception {
    super.connect(kind);
    URL[] jar = {Path.of("src/test/released/outbox-" + release + ".jar").toUri().toURL()};
    loader =
        new URLClassLoader(jar, null) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith(Outbox.class.getPackageName())
                ? super.findClass(name)
                : Class.forName(name);
          }
        };
    Object builder =
        invokeMethod(loader.loadClass(Outbox.class.getName()), "builder", NODE.client(), database);
    invokeMethod(builder, "clock", NODE.clock());
    invokeMethod(builder, "pollInterval", Duration.ofMillis(5));
    released = invokeMethod(builder, "build");
    jdbc.execute("DROP TABLE scheduled_db_outbox");
    invokeMethod(released, "createTable");
  }

  @AfterEach
  void unload() throws IOException {
    if (released != null) {
      invokeMethod(released, "close");
      loader.close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void eachVersionSendsTheCreatesAndCancellationsOfTheOther(TestDatabase kind) throws Exception {
    connect(kind);
    outbox.create(connection, job(DAY).id("new"));
    outbox.create(connection, job(DAY).id("cancelled"));
    outbox.cancel(connection, "cancelled");
    connection.commit();
    invokeMethod(released, "flush");
    assertEquals(EMPTY, outbox.status());
    assertEquals(START.plus(DAY), nextDue("new"));

    invokeMethod(released, "create", connection, job(DAY).id("old"));
    commitAndFlush();
    NODE.advance(HOUR);
    outbox.create(connection, job(DAY).id("old"));
    invokeMethod(released, "create", connection, job(DAY).id("old"));
    invokeMethod(released, "create", connection, job(DAY).id("new"));
    commitAndFlush();
    assertEquals(EMPTY, outbox.status());
    invokeMethod(released, "cancel", connection, "new");
    commitAndFlush();
    assertEquals(List.of("old"), NODE.advance(DAY).stream().map(ReceivedCall::jobId).toList());
  }

  @ParameterizedTest
  @EnumSource
  void theReleasedRelayLeavesNewOperationsAndTheirSuccessorsEvenIfTheyAreRetried(TestDatabase kind)
      throws Exception {
    connect(kind);
    outbox.replace(connection, job(HOUR).id("a"));
    outbox.createIfAbsent(connection, job(HOUR).id("b"));
    outbox.cancel(connection, "b");
    outbox.create(connection, NewJob.after("a").id("c").webhookUrl(NODE.receiver().url("/call")));
    outbox.create(connection, job(HOUR).id("plain"));
    connection.commit();
    for (int round = 0; round < 2; round++) {
      invokeMethod(released, "flush");
      assertEquals(List.of("plain"), jobs().stream().map(Job::id).toList());
      assertEquals(new OutboxStatus(4, 0, Duration.ZERO), outbox.status());
      for (long id : jdbc.queryForList("SELECT id FROM scheduled_db_outbox", Long.class)) {
        invokeMethod(released, "retry", id);
      }
    }
    outbox.flush();
    assertEquals(
        List.of("a", "c", "plain"),
        NODE.advance(DAY).stream().map(ReceivedCall::jobId).sorted().toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.1", "1.2"})
  void aReleasedRelayAppliesOrLeavesDebouncedAndUniqueJobs(String release) throws Exception {
    connect(TestDatabase.POSTGRESQL, release);
    Task<Void, Void> task = Task.of("h", Void.class).withQueue("q");
    for (String id : List.of("debounced", "debounced", "cancelled")) {
      outbox.replace(connection, job(HOUR).id(id).set("max_delay", "PT90M"));
    }
    outbox.cancel(connection, "cancelled");
    var first = outbox.enqueue(connection, task, null, NewJob.in(DAY).uniqueKey("k"));
    connection.commit();
    invokeMethod(released, "flush");
    assertEquals(release.equals("1.1") ? 4 : 0, outbox.status().pending());
    outbox.flush();
    outbox.enqueue(connection, task, null, NewJob.in(DAY).uniqueKey("k"));
    NODE.advance(Duration.ofMinutes(50));
    outbox.replace(connection, job(HOUR).id("debounced").set("max_delay", "PT90M"));
    connection.commit();
    invokeMethod(released, "flush");
    outbox.flush();

    assertEquals(EMPTY, outbox.status());
    assertEquals(START.plus(Duration.ofMinutes(90)), nextDue("debounced"));
    assertEquals(
        List.of(first.id()),
        NODE.client().jobs().list(new JobFilter().queue("q")).map(Job::id).toList());
    assertEquals(
        List.of("debounced"), NODE.advance(HOUR).stream().map(ReceivedCall::jobId).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.1", "1.2"})
  void aReleasedRelaySendsRowsThatHaveATrace(String release) throws Exception {
    connect(TestDatabase.POSTGRESQL, release);
    String span = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    Outbox traced =
        builder(ScheduledDbClient.builder(NODE.url()).traceparent(() -> span).build()).build();
    traced.create(connection, job(DAY).id("a"));
    traced.replace(connection, job(DAY).id("b"));
    connection.commit();
    invokeMethod(released, "flush");
    assertEquals(
        new OutboxStatus(release.equals("1.1") ? 1 : 0, 0, Duration.ZERO), outbox.status());
    assertEquals(START.plus(DAY), nextDue("a"));
  }

  @ParameterizedTest
  @EnumSource
  void bothVersionsTogetherKeepTheOperationsOfEachJobInOrder(TestDatabase kind) throws Exception {
    connect(kind);
    invokeMethod(released, "start");
    try (Outbox current =
        builder(NODE.client()).pollInterval(Duration.ofMillis(5)).build().start()) {
      for (int i = 0; i < 30; i++) {
        String id = invokeMethod(released, "create", connection, job(HOUR).id("job-" + i));
        connection.commit();
        current.replace(connection, job(DAY).id(id));
        connection.commit();
        if (i % 2 == 0) {
          invokeMethod(released, "cancel", connection, id);
        }
      }
      commitAndFlush();
    }
    assertEquals(EMPTY, outbox.status());
    for (int i = 0; i < 30; i += 2) {
      assertEquals(JobStatus.CANCELLED, NODE.client().jobs().get("job-" + i).status());
      assertEquals(START.plus(DAY), nextDue("job-" + (i + 1)));
    }
  }
}
