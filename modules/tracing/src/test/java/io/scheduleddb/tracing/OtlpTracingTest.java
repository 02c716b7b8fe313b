package io.scheduleddb.tracing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.telemetry.AttemptTrace;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.testkit.receiver.CollectedSpan;
import io.scheduleddb.testkit.receiver.Collector;
import io.scheduleddb.tracing.TracingOptions.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the spans that a collector receives.
@Timeout(300)
class OtlpTracingTest {
  private static final Command COMMAND = new JobCommand.DeleteJob(new JobId("job-1"));

  private final Collector collector = new Collector();
  private final OtlpTracing tracing = TracingSamples.tracing(collector.url());

  @AfterEach
  void close() {
    tracing.close();
    collector.close();
  }

  /// Closes the tracer to flush it, and returns the only span with this name.
  private CollectedSpan only(String name) {
    tracing.close();
    List<CollectedSpan> found = collector.spans(name);
    assertEquals(1, found.size(), collector.spans().toString());
    return found.getFirst();
  }

  @Test
  void aRequestContinuesTheTraceOfItsCaller() {
    Tracing.Request request =
        tracing.request("GET", "/jobs/{id}", "/jobs/job-1", true, TracingSamples.CALLER);
    request.responded(404);
    CollectedSpan span = only("GET /jobs/{id}");
    assertEquals(TracingSamples.CALLER.trace(), span.trace());
    assertEquals(TracingSamples.CALLER.span(), span.parent());
    assertEquals("SERVER", span.kind());
    assertEquals("GET", span.attribute("http.request.method"));
    assertEquals("/jobs/{id}", span.attribute("http.route"));
    assertEquals("/jobs/job-1", span.attribute("url.path"));
    assertEquals("https", span.attribute("url.scheme"));
    assertEquals("404", span.attribute("http.response.status_code"));
    assertFalse(span.failed(), "what the client did wrong is no error of the server");
    assertEquals(span.id(), Objects.requireNonNull(request.context()).span());
  }

  @Test
  void aServerErrorMarksTheSpanAsFailed() {
    tracing.request("POST", "/jobs", "/jobs", false, null).responded(503);
    CollectedSpan span = only("POST /jobs");
    assertTrue(span.failed());
    assertEquals("503", span.attribute("error.type"));
    assertEquals("", span.parent());
  }

  @Test
  void anAbortedRequestMarksTheSpanAsFailed() {
    tracing.request("POST", "/jobs", "/jobs", false, null).broken(new IllegalStateException("x"));
    CollectedSpan span = only("POST /jobs");
    assertTrue(span.failed());
    assertEquals("java.lang.IllegalStateException", span.attribute("error.type"));
  }

  @Test
  void aProposalHasAChildSpanForItsTransaction() {
    Tracing.Request request = tracing.request("POST", "/jobs", "/jobs", false, null);
    ScopedValue.where(Tracing.REQUEST, Objects.requireNonNull(request.context()))
        .run(() -> {
          Tracing.Proposal proposal = tracing.proposal(COMMAND);
          proposal.sentTo("n2");
          proposal.applied(new LogPosition(5, 77), Duration.ofNanos(1_000));
          proposal.ended(null);
        });
    request.responded(201);
    CollectedSpan propose = only("propose");
    CollectedSpan apply = only("apply");
    assertTrue(propose.isChildOf(only("POST /jobs")));
    assertTrue(apply.isChildOf(propose));
    assertEquals("DeleteJob", propose.attribute("scheduled_db.command"));
    assertEquals("n2", propose.attribute("scheduled_db.leader"));
    assertEquals("5", propose.attribute("scheduled_db.raft.term"));
    assertEquals("77", propose.attribute("scheduled_db.raft.index"));
    assertEquals("77", apply.attribute("scheduled_db.raft.index"));
    assertEquals(1_000, apply.endNanos() - apply.startNanos());
  }

  @Test
  void aRejectedProposalRecordsTheErrorType() {
    ScopedValue.where(Tracing.REQUEST, TracingSamples.CALLER)
        .run(() ->
            tracing
                .proposal(COMMAND)
                .ended(new ProblemException(Problem.Kind.UNAVAILABLE, "no leader")));
    assertTrue(only("propose").failed());
    assertEquals("UNAVAILABLE", only("propose").attribute("error.type"));
  }

  @Test
  void aProposalOutsideARequestIsNotTraced() {
    Tracing.Proposal proposal = tracing.proposal(COMMAND);
    proposal.applied(new LogPosition(1, 1), Duration.ZERO);
    proposal.ended(null);
    tracing.close();
    assertEquals(List.of(), collector.spans());
  }

  @Test
  void aDeliveryIsLinkedToItsGrantAndItsRequest() {
    Tracing.Granting granting = tracing.granting(17, 3);
    granting.granted(TracingSamples.GRANT);
    Tracing.Sending sending =
        tracing.sending(
            TracingSamples.job("http://u:p@example.com/a?key=s3cret", TracingSamples.CALLER),
            TracingSamples.ENTRY,
            TracingSamples.GRANT.fence(),
            granting.context(),
            null);
    TraceContext propagated = Objects.requireNonNull(sending.context());
    sending.ended(TracingSamples.result(200, null));
    CollectedSpan grant = only("grant");
    CollectedSpan deliver = only("deliver");
    assertEquals("99", grant.attribute("scheduled_db.fence"));
    assertEquals("17", grant.attribute("scheduled_db.slot"));
    assertEquals("3", grant.attribute("scheduled_db.epoch"));
    assertTrue(deliver.isLinkedTo(grant));
    assertEquals(
        List.of(grant.trace(), TracingSamples.CALLER.trace()),
        deliver.links().stream().map(CollectedSpan.Link::trace).toList());
    assertEquals(TracingSamples.CALLER.span(), deliver.links().get(1).span());
    assertEquals("request", deliver.links().get(1).attributes().get("scheduled_db.link"));
    assertEquals("", deliver.parent());
    assertEquals(
        List.of(deliver.trace(), deliver.id()), List.of(propagated.trace(), propagated.span()));
    assertTrue(propagated.isSampled());
    assertDescribed(deliver);
  }

  private static void assertDescribed(CollectedSpan deliver) {
    assertEquals("CLIENT", deliver.kind());
    assertEquals("POST", deliver.attribute("http.request.method"));
    assertEquals("http://example.com/a?key=REDACTED", deliver.attribute("url.full"));
    assertEquals("example.com", deliver.attribute("server.address"));
    assertEquals("80", deliver.attribute("server.port"));
    assertEquals("200", deliver.attribute("http.response.status_code"));
    assertEquals("job-1", deliver.attribute("scheduled_db.job"));
    assertEquals("2026-01-01T00:00:00Z", deliver.attribute("scheduled_db.occurrence"));
    assertEquals("2", deliver.attribute("scheduled_db.attempt"));
    assertEquals("12", deliver.attribute("scheduled_db.lateness_ms"));
    assertEquals("99", deliver.attribute("scheduled_db.fence"));
    assertFalse(deliver.failed());
  }

  @ParameterizedTest
  @CsvSource({"HTTP_ERROR,404,404", "TIMEOUT,0,timeout", "CANCELLED,0,cancelled"})
  void aFailedDeliveryRecordsTheErrorType(ErrorType error, int status, String type) {
    tracing
        .sending(
            TracingSamples.job("http://[::1]:9/", null),
            TracingSamples.ENTRY,
            TracingSamples.GRANT.fence(),
            null,
            null)
        .ended(TracingSamples.result(status, error));
    assertTrue(only("deliver").failed());
    assertEquals(type, only("deliver").attribute("error.type"));
    assertEquals(List.of(), only("deliver").links());
  }

  @Test
  void unsampledSpansAreNotLinked() {
    tracing
        .sending(
            TracingSamples.job("http://a/", null),
            TracingSamples.ENTRY,
            TracingSamples.GRANT.fence(),
            TracingSamples.UNSAMPLED,
            null)
        .ended(TracingSamples.result(200, null));
    assertEquals(List.of(), only("deliver").links());
  }

  @Test
  void exportsTheResourceAttributes() {
    tracing.granting(17, 3).granted(TracingSamples.GRANT);
    CollectedSpan span = only("grant");
    assertEquals("scheduled-db", span.resource().get("service.name"));
    assertEquals("n1", span.resource().get("service.instance.id"));
    assertEquals(List.of("Bearer secret"), collector.headers().getFirst().get("Authorization"));
    assertFalse(
        TracingSamples.options(collector.url(), Kind.ALWAYS_ON, 1).toString().contains("secret"));
  }

  /// A parent-based sampler follows the caller's decision.
  @ParameterizedTest
  @CsvSource({
    "ALWAYS_ON,1,true,true",
    "ALWAYS_OFF,1,false,false",
    "TRACEIDRATIO,0,false,false",
    "TRACEIDRATIO,1,true,true",
    "PARENTBASED_ALWAYS_ON,1,false,true",
    "PARENTBASED_ALWAYS_OFF,1,false,false",
    "PARENTBASED_TRACEIDRATIO,0,false,false",
    "PARENTBASED_TRACEIDRATIO,1,false,true",
  })
  void followsTheSampler(Kind kind, double ratio, boolean called, boolean begun) {
    try (OtlpTracing sampled = TracingSamples.tracing(collector.url(), kind, ratio)) {
      Tracing.Request request =
          sampled.request("GET", "/jobs", "/jobs", false, TracingSamples.UNSAMPLED);
      assertEquals(called, Objects.requireNonNull(request.context()).isSampled());
      Tracing.Granting granting = sampled.granting(1, 1);
      assertEquals(begun, Objects.requireNonNull(granting.context()).isSampled());
      request.responded(200);
      granting.granted(TracingSamples.GRANT);
    }
    assertEquals((called ? 1 : 0) + (begun ? 1 : 0), collector.spans().size());
  }

  @Test
  void aLeaseHasASpanThatTheWorkerCanContinue() {
    Job job = TracingSamples.job("http://a/", TracingSamples.CALLER);
    Instant due = TracingSamples.ENTRY.due();
    StoredLease lease =
        new StoredLease(
            job.number(),
            due,
            2,
            99,
            new StoredLease.Holder("n1", "images", "resize", "w1", null, false, false),
            StoredLease.Timing.starting(
                due, new LeaseTerms(Duration.ofHours(1), null), Duration.ZERO, Duration.ZERO),
            new StoredLease.Progress(null, null, null),
            StoredLease.Phase.OPEN);
    TraceContext propagated = tracing.attempt(job, due, 2, null).lease(99);
    tracing.attempt(job, due, 2, null).leaseEnded(lease, 99, AttemptTrace.LeaseEnd.COMPLETED);
    CollectedSpan span = only("lease");
    assertEquals(span.id(), propagated.span());
    assertEquals("resize", span.attribute("scheduled_db.handler"));
    assertEquals("99", span.attribute("scheduled_db.fence"));
    assertEquals(TracingSamples.CALLER.span(), span.links().getFirst().span());
  }

  @Test
  void anAttemptFollowsTheSamplingOfItsTriggerOrElseOfItsCreation() {
    Job sampled = TracingSamples.job("http://a/", TracingSamples.CALLER);
    Job unsampled = TracingSamples.job("http://a/", TracingSamples.UNSAMPLED);
    try (OtlpTracing half =
        TracingSamples.tracing(collector.url(), Kind.PARENTBASED_TRACEIDRATIO, 0.5)) {
      for (int attempt = 1; attempt <= 20; attempt++) {
        assertNotNull(half.attempt(sampled, TracingSamples.DUE, attempt, null).id());
        assertNull(half.attempt(unsampled, TracingSamples.DUE, attempt, null).id());
        assertNotNull(
            half.attempt(unsampled, TracingSamples.DUE, attempt, TracingSamples.CALLER).id());
        assertNull(
            half.attempt(sampled, TracingSamples.DUE, attempt, TracingSamples.UNSAMPLED).id());
      }
    }
  }
}
