package io.scheduleddb.web.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.telemetry.AttemptTrace;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.web.RunningServer;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests which requests are traced, and with which attributes.
class RequestTracesTest {
  private static final String JOB = "{\"delay\":\"1h\",\"webhook_url\":\"http://localhost/\"}";
  private static final TraceContext CALLER =
      new TraceContext("1".repeat(32), "2".repeat(16), (byte) 1);
  private static final TraceContext OWN =
      new TraceContext("3".repeat(32), "4".repeat(16), (byte) 1);

  private final RecordingTracing recorded = new RecordingTracing();

  /// Records the traced requests.
  private static final class RecordingTracing implements Tracing, Tracing.Request {
    private final List<String> all = new CopyOnWriteArrayList<>();

    @Override
    public boolean isOn() {
      return true;
    }

    @Override
    public Request request(
        String method, String route, String path, boolean tls, @Nullable TraceContext caller) {
      all.add(method + ' ' + route + ' ' + path + ' ' + (caller == null ? "" : caller.span()));
      return this;
    }

    @Override
    public TraceContext context() {
      return OWN;
    }

    @Override
    public void responded(int status) {
      all.add("answered " + status);
    }

    @Override
    public void broken(Throwable why) {
      all.add("broken");
    }

    @Override
    public Proposal proposal(Command command) {
      return NONE.proposal(command);
    }

    @Override
    public Granting granting(long slot, long epoch) {
      return NONE.granting(slot, epoch);
    }

    @Override
    public @Nullable AttemptTrace attempt(
        Job job, Instant due, int attempt, @Nullable TraceContext trigger) {
      return null;
    }

    @Override
    public Sending sending(
        Job job,
        SlotEntry entry,
        long fence,
        @Nullable TraceContext granting,
        @Nullable TraceContext trigger) {
      return NONE.sending(job, entry, fence, granting, trigger);
    }

    @Override
    public void close() {}
  }

  private static int get(RunningServer server, String path, String... traceparents)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.rest.port() + path));
    for (String traceparent : traceparents) {
      request.header("traceparent", traceparent);
    }
    return server.client.send(request.build(), BodyHandlers.discarding()).statusCode();
  }

  @Test
  void tracesAClientRequestWithItsRouteAndParent() throws Exception {
    try (RunningServer server = RunningServer.withTracing(recorded)) {
      assertEquals(404, get(server, "/jobs/nobody", CALLER.traceparent()));
    }
    assertEquals(
        List.of("GET /jobs/{id} /jobs/nobody " + CALLER.span(), "answered 404"), recorded.all);
  }

  @Test
  void masksALeaseToken() throws Exception {
    try (RunningServer server = RunningServer.withTracing(recorded)) {
      server.post("/leases/sdbl%5Fa-token-that-is-percent-encoded/complete", "");
    }
    String span = recorded.all.getFirst();
    assertTrue(span.startsWith("POST /leases/{token}/complete /leases/********/complete"), span);
  }

  @Test
  void bindsTheSpanToTheRequestThread() throws Exception {
    try (RunningServer server = RunningServer.withTracing(recorded)) {
      assertEquals(List.of(OWN), spansBoundWhileCreating(server));
    }
    try (RunningServer server = RunningServer.serving()) {
      assertEquals(List.of(), spansBoundWhileCreating(server));
    }
  }

  private static List<TraceContext> spansBoundWhileCreating(RunningServer server) {
    List<TraceContext> spans = new CopyOnWriteArrayList<>();
    server.spy.intercept(
        "create",
        invocation -> {
          if (Tracing.REQUEST.isBound()) {
            spans.add(Tracing.REQUEST.get());
          }
          return invocation.proceed();
        });
    assertEquals(201, server.create(JOB).statusCode());
    return spans;
  }

  @Test
  void ignoresAnInvalidTraceparent() throws Exception {
    try (RunningServer server = RunningServer.withTracing(recorded)) {
      get(server, "/jobs", "nonsense");
      get(server, "/jobs", CALLER.traceparent(), CALLER.traceparent());
    }
    assertEquals(2, recorded.all.stream().filter("GET /jobs /jobs "::equals).count());
  }

  @Test
  void doesNotTraceProbesNodesOrUnknownPaths() throws Exception {
    try (RunningServer server = RunningServer.withTracing(recorded)) {
      for (String path : List.of("/health", "/health/live", "/metrics", "/cluster/self", "/x")) {
        get(server, path, CALLER.traceparent());
      }
      get(server, "/cluster/snapshot", CALLER.traceparent());
    }
    assertTrue(recorded.all.isEmpty(), recorded.all.toString());
  }
}
