package io.scheduleddb.web.endpoint.job;

import io.helidon.http.Status;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.web.body.BatchBody;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.job.BatchResponse;
import io.scheduleddb.web.job.KeyedJob;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

/// `POST /jobs/batch?separate=true`, which client libraries use to combine concurrent calls.
///
/// Each element is processed like `POST /jobs` with its own `Idempotency-Key`, so a client can
/// repeat an element in another batch or as a single request. The limits are low enough that all
/// elements can be proposed at once.
final class SeparateCreates {
  private static final int MAX_JOBS = 1_000;
  private static final int MAX_BYTES = 2 << 20;

  private final ApiRequest exchange;
  private final JobService scheduling;
  private final DraftReview review;

  SeparateCreates(ApiRequest exchange) {
    this.exchange = exchange;
    this.scheduling = exchange.parts().scheduling();
    this.review = new DraftReview(exchange);
  }

  ApiResponse create() {
    if (exchange.query().bool("atomic")
        || exchange.query().bool("dry_run")
        || exchange.idempotencyKey() != null) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST,
          "separate can't be combined with atomic, dry_run or an Idempotency-Key header");
    }
    return exchange.content().batch(body -> review.warned(store(body)));
  }

  private ApiResponse store(BatchBody body) {
    if (body.count() > MAX_JOBS
        || IntStream.range(0, body.count()).mapToLong(body::length).sum() > MAX_BYTES) {
      throw new ProblemException(
          Problem.Kind.TOO_LARGE,
          "a batch with separate is limited to " + MAX_JOBS + " jobs and " + MAX_BYTES + " bytes");
    }
    List<CompletableFuture<Reply.Stored>> proposals = new ArrayList<>(body.count());
    GeneratedIds generated = GeneratedIds.of(exchange, body.count());
    Traceparents contexts = Traceparents.of(exchange, body.count());
    scheduling.together(() -> {
      for (int i = 0; i < body.count(); i++) {
        proposals.add(propose(body, i, generated, contexts));
      }
    });
    boolean isMinimal = MinimalResponse.isPreferred(exchange);
    BatchResponse response = new BatchResponse();
    for (int i = 0; i < proposals.size(); i++) {
      try {
        Reply.Stored stored = review.created(proposals.get(i).join());
        if (isMinimal) {
          response.receipt(i, stored);
        } else {
          response.stored(
              i,
              stored,
              out -> JobWriteEndpoints.write(scheduling, scheduling.withWholeJob(stored), out));
        }
      } catch (CompletionException e) {
        if (!(e.getCause() instanceof ProblemException refusal)) {
          throw e;
        }
        response.refused(i, refusal.problem());
      }
    }
    Problem unavailable = response.unavailable();
    if (unavailable != null) {
      throw new ProblemException(unavailable);
    }
    return response.respond(Status.OK_200);
  }

  private CompletableFuture<Reply.Stored> propose(
      BatchBody body, int index, GeneratedIds generated, Traceparents contexts) {
    try {
      JobDraft read = KeyedJob.read(body.text(index), exchange.namespace());
      JobDraft draft = PausedCreates.mark(exchange.qualified(read), exchange);
      review.check(draft);
      return contexts.create(index, () -> scheduling.propose(generated.mark(index, draft)));
    } catch (ProblemException refusal) {
      return CompletableFuture.failedFuture(refusal);
    }
  }
}
