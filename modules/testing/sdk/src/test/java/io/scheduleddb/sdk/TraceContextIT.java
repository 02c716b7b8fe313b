package io.scheduleddb.sdk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.scheduleddb.client.Jobs;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import io.scheduleddb.client.http.OpenTelemetrySpans;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.spring.ScheduledDbJobs;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.CollectedSpan;
import io.scheduleddb.testkit.receiver.Collector;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/// Each execution links to the request of the application that has caused it.
@Timeout(180)
class TraceContextIT {
  private static final int REQUESTS = 200;
  private static final Collector COLLECTOR = new Collector();

  private static ServerProcess node;
  private static ScheduledDbClient client;
  private static Worker worker;

  @EnableAutoConfiguration(exclude = HibernateJpaAutoConfiguration.class)
  static class Application {}

  private interface Request {
    /// Starts the job with this ID, and returns the request's trace ID.
    String serve(int number, String id) throws Exception;
  }

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    Path image = Path.of(System.getProperty(ServerProcess.IMAGE));
    node =
        ServerProcess.started(
            image, folder, Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", COLLECTOR.url()));
    node.awaitHealthy(Duration.ofMinutes(1));
    client = ScheduledDbClient.builder(node.url()).timeLimit(Duration.ofMinutes(1)).build();
    worker = client.worker("mail").handle("send", job -> job.log("sent")).start();
  }

  @AfterAll
  static void stop() {
    worker.close();
    node.close();
    COLLECTOR.close();
  }

  @Test
  void concurrentEnqueuesKeepTheirOpenTelemetrySpans() throws Exception {
    assertLinked(serveAll((_, id) -> traced(() -> client.jobs().enqueue(job(id)))));
  }

  @Test
  void callsThatWaitForTheirKeyAndTriggersKeepTheirSpans() throws Exception {
    Jobs jobs = client.jobs();
    assertLinked(
        serveAll((number, id) -> {
          NewJob keyed = job(id).concurrencyKey("key-" + number % 7);
          return switch (number % 20) {
            case 0 -> traced(() -> jobs.createAll(List.of(keyed)));
            case 1 -> traced(() -> jobs.replace(id, keyed));
            case 2 -> {
              traced(() -> jobs.create(job(id).set("delay", "1d")));
              yield traced(() -> jobs.trigger(id));
            }
            default -> traced(() -> jobs.create(keyed));
          };
        }));
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void anotherRelaySendsEachRowWithItsWritersSpan(TestDatabase kind) throws Exception {
    var database = new DriverManagerDataSource(kind.jdbcUrl());
    Outbox.Builder builder = Outbox.builder(client, database).table("traced_outbox");
    Map<String, String> traces = new TreeMap<>();
    try (Outbox writer = builder.build();
        Outbox relay = builder.build();
        Connection connection = database.getConnection()) {
      writer.createTable();
      for (int i = 0; i < 20; i++) {
        String id = kind + "-" + i;
        traces.put(id, traced(() -> writer.create(connection, job(id))));
        if (i % 5 == 0) {
          traces.put(id, traced(() -> writer.replace(connection, job(id))));
        }
      }
      traced(() -> {
        relay.flush();
        return true;
      });
    }
    assertLinked(traces);
  }

  @Test
  void springUsesTheCurrentObservationWithAndWithoutTheOutbox() throws Exception {
    try (var context =
        new SpringApplicationBuilder(Application.class)
            .properties(
                "scheduled-db.url=" + node.url(),
                "scheduled-db.queue=shop",
                "scheduled-db.outbox.enabled=true",
                "scheduled-db.outbox.create-table=true",
                "spring.data.jpa.repositories.enabled=false",
                "spring.flyway.enabled=false",
                "spring.docker.compose.enabled=false",
                "spring.main.banner-mode=off",
                "logging.level.root=warn",
                "management.tracing.sampling.probability=1")
            .run()) {
      var jobs = context.getBean(ScheduledDbJobs.class);
      var bean = context.getBean(ScheduledDbClient.class);
      var transaction = context.getBean(TransactionTemplate.class);
      var registry = context.getBean(ObservationRegistry.class);
      assertLinked(
          serveAll((number, id) ->
              Observation.createNotStarted("request", registry)
                  .observe(() -> {
                    if (number % 10 == 0) {
                      transaction.executeWithoutResult(_ -> jobs.create(job(id)));
                    } else {
                      bean.jobs().enqueue(job(id));
                    }
                    return MDC.get("traceId");
                  })));
    }
  }

  private static NewJob job(String id) {
    return NewJob.now().id(id).queue("mail").handler("send");
  }

  /// Runs the action in a new OpenTelemetry trace, and returns the trace's ID.
  private static String traced(Callable<?> action) throws Exception {
    String trace = UUID.randomUUID().toString().replace("-", "");
    OpenTelemetrySpans.callIn("00-" + trace + "-00f067aa0ba902b7-01", action);
    return trace;
  }

  /// Serves concurrent requests, and returns their trace IDs by job.
  private static Map<String, String> serveAll(Request request) throws Exception {
    Map<String, Future<String>> served = new TreeMap<>();
    try (var threads = Executors.newFixedThreadPool(REQUESTS)) {
      for (int i = 0; i < REQUESTS; i++) {
        int number = i;
        String id = UUID.randomUUID().toString();
        served.put(id, threads.submit(() -> request.serve(number, id)));
      }
    }
    Map<String, String> traces = new TreeMap<>();
    for (var each : served.entrySet()) {
      traces.put(each.getKey(), each.getValue().get());
    }
    return traces;
  }

  private static void assertLinked(Map<String, String> traces) throws Exception {
    Await.within(Duration.ofSeconds(30))
        .untilValue(
            "every job has a span", () -> links().keySet(), it -> it.containsAll(traces.keySet()));
    Map<String, String> links = links();
    traces.forEach((id, trace) -> assertEquals(trace, links.get(id), id));
  }

  private static Map<String, String> links() {
    return COLLECTOR.spans("lease").stream()
        .collect(
            Collectors.toMap(
                span -> span.attribute("scheduled_db.job"),
                TraceContextIT::requestOf,
                (first, _) -> first));
  }

  private static String requestOf(CollectedSpan span) {
    return span.links().stream()
        .filter(link -> "request".equals(link.attributes().get("scheduled_db.link")))
        .map(CollectedSpan.Link::trace)
        .collect(Collectors.joining());
  }
}
