package io.scheduleddb.web.endpoint.job;

import io.helidon.http.Status;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.web.body.BatchBody;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.job.BatchResponse;
import io.scheduleddb.web.job.JobForm;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// `POST /jobs/batch`.
///
/// The whole body is received before the first job is stored, so an oversized or malformed batch
/// stores nothing. The jobs are then parsed one at a time.
///
/// In a non-atomic batch, proposals are pipelined so that they share log entries. The number and
/// total size of the proposals in flight are bounded.
public final class BatchEndpoints {
  /// The maximum number of proposals in flight per batch. This many fill about one log entry.
  private static final int WINDOW = 1_024;

  private static final int WINDOW_BYTES = 2 << 20;

  private final JobService scheduling;
  private final NamespaceName namespace;
  private final boolean isPaused;
  private final DraftReview review;
  private final BatchBody body;
  private final @Nullable IdempotencyKey key;
  private final BatchResponse response = new BatchResponse();
  private final Deque<Proposed> window = new ArrayDeque<>();
  private int windowBytes;

  /// The IDs that were proposed since the window was last emptied.
  private final Set<String> unsettled = new HashSet<>();

  private record Proposed(int index, CompletableFuture<Reply.Stored> stored) {}

  private BatchEndpoints(ApiRequest exchange, BatchBody body, @Nullable IdempotencyKey key) {
    this.scheduling = exchange.parts().scheduling();
    this.namespace = exchange.namespace();
    this.isPaused = PausedCreates.areRequested(exchange);
    this.review = new DraftReview(exchange);
    this.body = body;
    this.key = key;
  }

  public static ApiResponse create(ApiRequest exchange) {
    if (exchange.query().bool("separate")) {
      return new SeparateCreates(exchange).create();
    }
    boolean dryRun = exchange.query().bool("dry_run");
    boolean atomic = exchange.query().bool("atomic");
    String value = exchange.qualifiedKey();
    return exchange
        .content()
        .batch(body -> {
          IdempotencyKey key =
              value == null ? null : new IdempotencyKey(value, body.fingerprint(atomic));
          BatchEndpoints batch = new BatchEndpoints(exchange, body, key);
          if (dryRun) {
            return batch.review.warned(atomic ? batch.previewAll() : batch.previewEach());
          }
          return batch.review.warned(atomic ? batch.storeAll() : batch.storeEach());
        });
  }

  private JobDraft draft(int index) {
    JobDraft draft = parse(index);
    review.check(draft);
    return draft;
  }

  private JobDraft parse(int index) {
    // A client's idempotency key can't contain a backslash, so the derived key can't collide.
    JobDraft draft =
        JobForm.read(body.text(index), key == null ? null : key.value() + "\\" + index);
    JobDraft qualified = LocalNames.qualified(draft, namespace);
    return isPaused ? qualified.paused() : qualified;
  }

  private ApiResponse previewAll() {
    List<JobDraft> drafts = drafts(this::draft);
    List<JobService.CreatePreview> creates = scheduling.previewCreateAll(drafts, key);
    BatchPreview preview = new BatchPreview(scheduling, review, response);
    for (int i = 0; i < drafts.size(); i++) {
      preview.addChecked(i, drafts.get(i), creates.get(i));
    }
    return response.respond(Status.OK_200);
  }

  private ApiResponse previewEach() {
    if (key != null) {
      scheduling.previewUse(key);
    }
    List<JobService.Preview> graph = previewGraph();
    BatchPreview preview = new BatchPreview(scheduling, review, response);
    for (int i = 0; i < body.count(); i++) {
      try {
        preview.add(i, draft(i), graph.isEmpty() ? null : graph.get(i));
      } catch (ProblemException refusal) {
        response.refused(i, refusal.problem());
      }
    }
    return response.respond(Status.OK_200);
  }

  /// Previews jobs that depend on each other. Returns an empty list if there are none, or if the
  /// batch can't be previewed as a whole.
  private List<JobService.Preview> previewGraph() {
    if (IntStream.range(0, body.count()).noneMatch(i -> body.text(i).contains("\"after\""))) {
      return List.of();
    }
    try {
      return scheduling.previewAll(drafts(this::parse));
    } catch (ProblemException refusal) {
      return List.of(); // The preview of each job reports its own problem.
    }
  }

  /// Parses all jobs of an atomic batch.
  private List<JobDraft> drafts(IntFunction<JobDraft> reader) {
    List<JobDraft> drafts = new ArrayList<>(body.count());
    long bytes = 0;
    for (int i = 0; i < body.count(); i++) {
      try {
        drafts.add(reader.apply(i));
      } catch (ProblemException refusal) {
        throw new ProblemException(refusal.problem().of(i));
      }
      bytes += drafts.getLast().length();
      if (bytes > Command.MAX_BYTES) {
        throw new ProblemException(
            Problem.Kind.TOO_LARGE,
            "the atomic batch exceeds the limit of "
                + Command.MAX_BYTES
                + " bytes once encoded; split it, or omit atomic");
      }
    }
    return drafts;
  }

  private ApiResponse storeAll() {
    List<Reply.Stored> stored = scheduling.createAll(drafts(this::draft), key);
    for (int i = 0; i < stored.size(); i++) {
      response.stored(i, review.created(stored.get(i)));
    }
    return response.respond(response.anyCreated() ? Status.CREATED_201 : Status.OK_200);
  }

  private ApiResponse storeEach() {
    if (key != null) {
      scheduling.use(key);
    }
    for (int i = 0; i < body.count(); i++) {
      while (window.size() >= WINDOW || windowBytes > WINDOW_BYTES) {
        settleFirst();
      }
      window.add(new Proposed(i, propose(i)));
      windowBytes += body.length(i);
    }
    while (!window.isEmpty()) {
      settleFirst();
    }
    // If no job was stored and the node was unavailable, respond with 503. Clients and load
    // balancers that check only the status then try another node.
    Problem unavailable = response.unavailable();
    if (unavailable != null) {
      throw new ProblemException(unavailable);
    }
    return response.respond(Status.OK_200);
  }

  private CompletableFuture<Reply.Stored> propose(int index) {
    try {
      JobDraft draft = draft(index);
      awaitPredecessors(draft);
      CompletableFuture<Reply.Stored> stored = scheduling.propose(draft);
      JobId id = draft.id();
      if (id != null) {
        unsettled.add(id.name());
      }
      return stored;
    } catch (ProblemException refusal) {
      return CompletableFuture.failedFuture(refusal);
    }
  }

  /// Waits for the earlier jobs of the batch if `draft` depends on one of them.
  private void awaitPredecessors(JobDraft draft) {
    if (draft.get(JobSchema.AFTER, List.of()).stream().anyMatch(unsettled::contains)) {
      while (!window.isEmpty()) {
        settleFirst();
      }
      unsettled.clear();
    }
  }

  private void settleFirst() {
    Proposed first = window.removeFirst();
    windowBytes -= body.length(first.index);
    try {
      response.stored(first.index, review.created(first.stored.join()));
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof ProblemException refusal)) {
        throw e;
      }
      response.refused(first.index, refusal.problem());
    }
  }
}
