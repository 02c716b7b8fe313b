package io.scheduleddb.client;

import io.scheduleddb.client.http.HttpResult;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Combines concurrent creates into batches.
 *
 * <p>A call is sent at once while few calls are in flight. Otherwise it waits until a request ends
 * or enough other calls have arrived, and is then sent together with them. A timer bounds the wait,
 * so that one slow request does not delay unrelated calls.
 *
 * <p>Each call keeps its idempotency key or job ID within a batch. A call that the batch does not
 * answer with a job is therefore simply resent as a single request. That gives it the error and the
 * retries that it would have had without batching, and also covers servers that lack this kind of
 * batch.
 */
// Each callback completes the futures of its calls, so the futures that callbacks return can be
// ignored.
@SuppressWarnings("FutureReturnValueIgnored")
final class CreateBatcher {
  private static final int MAX_IN_FLIGHT = 2;
  private static final int MAX_BATCH_JOBS = 500;
  private static final int MAX_BATCH_BYTES = 512 << 10;
  private static final int MAX_JOB_BYTES = 32 << 10;

  /** Keeps the header with their spans below 6 KB, which proxies accept. */
  private static final int MAX_TRACED_JOBS = 100;

  private static final Executor AFTER_LONGEST_WAIT =
      CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS, Runnable::run);

  /** How long calls are sent singly after a server has rejected a whole batch. */
  private static final Duration SUSPENSION = Duration.ofMinutes(1);

  private final Requests requests;
  private final boolean isEnabled;
  private final Deque<PendingCreate> waiting = new ArrayDeque<>();
  private int inFlight;
  private int callsInFlight;
  private boolean isTimerSet;
  private volatile long suspendedUntil = System.nanoTime();

  CreateBatcher(Requests requests, boolean isEnabled) {
    this.requests = requests;
    this.isEnabled = isEnabled;
  }

  boolean canCombine(PendingCreate call) {
    return isEnabled && call.isCombinable(MAX_JOB_BYTES) && System.nanoTime() - suspendedUntil >= 0;
  }

  /** Returns whether a batch of this size can take another call. */
  static boolean hasRoom(int jobs, int bytes) {
    return jobs < MAX_BATCH_JOBS && bytes < MAX_BATCH_BYTES;
  }

  /** Returns how many of a batch's bytes a call uses up. A traced call has a minimum share. */
  static int size(PendingCreate call) {
    int least = call.traceparent().isEmpty() ? 0 : MAX_BATCH_BYTES / MAX_TRACED_JOBS + 1;
    return Math.max(least, call.content().length);
  }

  /** Sends calls in one request. Those that must be resent are resent one after another. */
  void createInOrder(List<PendingCreate> all) {
    List<PendingCreate> calls = all.stream().filter(call -> !call.result().isCancelled()).toList();
    for (int i = 1; i < calls.size(); i++) {
      calls.get(i).follow(calls.get(i - 1));
    }
    if (calls.size() > 1) {
      send(calls);
    } else if (!calls.isEmpty()) {
      create(calls.get(0));
    }
  }

  CompletableFuture<Job> create(PendingCreate call) {
    if (!canCombine(call)) {
      call.send(requests);
      return call.result();
    }
    synchronized (this) {
      waiting.add(call);
    }
    sendWaiting(false);
    return call.result();
  }

  private void sendWaiting(boolean isOverdue) {
    for (List<PendingCreate> calls = take(isOverdue); !calls.isEmpty(); calls = take(isOverdue)) {
      CompletableFuture<?> sent = calls.size() == 1 ? calls.get(0).send(requests) : send(calls);
      int count = calls.size();
      sent.whenComplete((done, thrown) -> {
        synchronized (this) {
          inFlight--;
          callsInFlight -= count;
        }
        sendWaiting(false);
      });
    }
  }

  /** Returns the calls for the next request, or an empty list if no request should start now. */
  private synchronized List<PendingCreate> take(boolean isOverdue) {
    // A request that is much smaller than the one in flight would mostly add overhead.
    boolean shouldWait = inFlight >= MAX_IN_FLIGHT || waiting.size() * 3 < callsInFlight * 2;
    if (shouldWait && !isOverdue && waiting.size() < MAX_BATCH_JOBS) {
      setTimer();
      return List.of();
    }
    List<PendingCreate> calls = new ArrayList<>();
    int bytes = 0;
    while (!waiting.isEmpty() && hasRoom(calls.size(), bytes)) {
      PendingCreate call = waiting.remove();
      if (!call.result().isCancelled()) {
        calls.add(call);
        bytes += size(call);
      }
    }
    inFlight += calls.isEmpty() ? 0 : 1;
    callsInFlight += calls.size();
    return List.copyOf(calls);
  }

  private synchronized void setTimer() {
    if (!isTimerSet && !waiting.isEmpty()) {
      isTimerSet = true;
      PendingCreate oldest = waiting.peek();
      AFTER_LONGEST_WAIT.execute(() -> sendWaiting(isStillFirst(oldest)));
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private synchronized boolean isStillFirst(PendingCreate call) {
    isTimerSet = false;
    return waiting.peek() == call;
  }

  private CompletableFuture<?> send(List<PendingCreate> calls) {
    ApiRequest batch =
        ApiRequest.post("/jobs/batch")
            .parameter("separate", true)
            .body("application/x-ndjson", content(calls))
            .minimal(calls.stream().allMatch(PendingCreate::isMinimal))
            .generatedIds(
                calls.stream().map(PendingCreate::generatedIds).collect(Collectors.joining()))
            .repeatable();
    List<String> spans = calls.stream().map(PendingCreate::traceparent).toList();
    if (spans.stream().allMatch(spans.get(0)::equals)) {
      batch.traceparent(spans.get(0));
    } else {
      batch.traceparent(null).header("Scheduled-Traceparents", String.join(",", spans));
    }
    return requests
        .exchange(batch)
        .whenComplete((result, thrown) -> {
          if (result instanceof HttpResult.Response response) {
            distribute(calls, response);
          } else if (result instanceof HttpResult.Silence silence) {
            calls.forEach(call -> call.fail(silence));
          } else {
            calls.forEach(call -> call.resend(requests, true));
          }
        });
  }

  private static byte[] content(List<PendingCreate> calls) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (PendingCreate call : calls) {
      // The key of a combinable call has no character that needs escaping.
      String start =
          call.key() == null ? "{\"job\":" : "{\"idempotency_key\":\"" + call.key() + "\",\"job\":";
      out.writeBytes(start.getBytes(StandardCharsets.US_ASCII));
      out.writeBytes(call.content());
      out.write('}');
      out.write('\n');
    }
    return out.toByteArray();
  }

  private void distribute(List<PendingCreate> calls, HttpResult.Response response) {
    List<JsonObject> results = results(response);
    if (results.size() != calls.size()) {
      suspendedUntil = System.nanoTime() + SUSPENSION.toNanos();
      boolean isRejected = response.status() / 100 == 4 && !response.followsLostResponse();
      calls.forEach(call -> call.resend(requests, !isRejected));
      return;
    }
    requests.warnings().log(response.headers());
    for (int i = 0; i < calls.size(); i++) {
      JsonObject result = results.get(i);
      Optional<JsonObject> job =
          calls.get(i).isMinimal() ? result.string("id").map(id -> result) : result.object("job");
      if (job.isPresent()) {
        calls.get(i).complete(new Job(job.get(), result.integer("status").orElse(0L)));
      } else {
        boolean isRejected = result.integer("status").orElse(0L) / 100 == 4;
        calls.get(i).resend(requests, !isRejected || response.followsLostResponse());
      }
    }
  }

  private static List<JsonObject> results(HttpResult.Response response) {
    try {
      return new ApiResponse(response).json().objects("results");
    } catch (ApiException | IllegalStateException e) {
      // The single requests report what is wrong.
      return List.of();
    }
  }
}
