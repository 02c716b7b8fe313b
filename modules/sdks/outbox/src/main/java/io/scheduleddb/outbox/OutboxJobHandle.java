package io.scheduleddb.outbox;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.JobHandle;
import io.scheduleddb.client.JobOutcomeException;
import io.scheduleddb.client.ResultTimeoutException;
import io.scheduleddb.client.Task;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The handle of a job that may still be in the table. */
final class OutboxJobHandle<R extends @Nullable Object> implements JobHandle<R> {
  /** How long the methods without a timeout wait for the job to leave the table. */
  private static final Duration RELAY_TIMEOUT = Duration.ofSeconds(10);

  private final OutboxParts parts;
  private final OutboxThread thread;
  private final Task<?, R> task;

  /** The ID in the row. If another job holds the unique key, no job ever has it. */
  private final String rowJobId;

  /** Null if the handle was made from an ID. */
  private final Deliveries.@Nullable Delivery delivery;

  private volatile JobHandle<R> sent;

  /** Tells a deleted job from one whose transaction is open, and which would still run. */
  private volatile boolean hasSeenOutcome;

  OutboxJobHandle(
      OutboxParts parts,
      OutboxThread thread,
      Task<?, R> task,
      String id,
      Deliveries.@Nullable Delivery delivery) {
    this.parts = parts;
    this.thread = thread;
    this.task = task;
    this.rowJobId = id;
    this.delivery = delivery;
    sent = parts.client().job(task, id);
  }

  @Override
  public String id() {
    return receipt().jobId();
  }

  @Override
  public boolean isDuplicate() {
    return receipt().isDuplicate();
  }

  private Deliveries.Receipt receipt() {
    if (delivery == null || !delivery.hasUniqueKey) {
      return new Deliveries.Receipt(rowJobId, false, false);
    }
    if (delivery.receipt == null) {
      awaitRelay(RELAY_TIMEOUT);
    }
    if (delivery.receipt == null) {
      // Another process has sent the row, and it leaves duplicates to this one.
      try {
        delivery.receipt =
            new Deliveries.Receipt(parts.client().jobs().get(rowJobId).id(), false, false);
      } catch (ApiException e) {
        throw explained(e);
      }
    }
    return Objects.requireNonNull(delivery.receipt);
  }

  /** Returns the ID as far as it is known, without waiting. */
  String knownId() {
    Deliveries.Receipt receipt = delivery == null ? null : delivery.receipt;
    return receipt == null ? rowJobId : receipt.jobId();
  }

  /** Returns {@link #knownId} for a request that changes the job. */
  String ownId() {
    Deliveries.Receipt receipt = delivery == null ? null : delivery.receipt;
    if (receipt != null && receipt.isOtherKind()) {
      throw new IllegalStateException(
          "the job \"%s\" holds the unique key, but has another queue or handler; expected a job of %s"
              .formatted(receipt.jobId(), task));
    }
    return receipt == null ? rowJobId : receipt.jobId();
  }

  /**
   * The end of a wait for the relay.
   *
   * @param rejection the problem of an earlier row, which matters only if the job is missing
   */
  private record Relayed(Duration timeLeft, Optional<String> rejection) {}

  private Relayed awaitRelay(Duration timeout) {
    RelayWait wait = new RelayWait(parts, thread, rowJobId, delivery, timeout);
    Optional<String> rejection = wait.await();
    if (delivery != null) {
      rejection.ifPresent(this::throwRejected);
    }
    if (!sent.id().equals(knownId())) {
      sent = parts.client().job(task, knownId());
    }
    return new Relayed(wait.left(), rejection);
  }

  private void throwRejected(String problem) {
    throw new IllegalStateException("the job \"" + rowJobId + "\" was rejected: " + problem);
  }

  @Override
  public R result(Duration timeout) {
    Relayed relayed = awaitRelay(timeout);
    try {
      R result = sent.result(relayed.timeLeft());
      hasSeenOutcome = true;
      return result;
    } catch (JobOutcomeException e) {
      hasSeenOutcome = true;
      throw e;
    } catch (ResultTimeoutException e) {
      throw new ResultTimeoutException(knownId(), timeout, e.state());
    } catch (ApiException e) {
      if (e.isNotFound()) {
        relayed.rejection().ifPresent(this::throwRejected);
      }
      throw explained(e);
    }
  }

  @Override
  public boolean sendEvent(String name, @Nullable Object value) {
    return send(stored -> stored.sendEvent(name, value));
  }

  @Override
  public boolean sendEvent(String name, @Nullable Object value, String id) {
    return send(stored -> stored.sendEvent(name, value, id));
  }

  private boolean send(Predicate<JobHandle<R>> event) {
    awaitRelay(RELAY_TIMEOUT);
    try {
      return event.test(parts.client().job(task, ownId()));
    } catch (ApiException e) {
      throw explained(e);
    }
  }

  @Override
  public void cancel() {
    if (cancelIfPending()) {
      thread.wake();
      return;
    }
    try {
      parts.client().jobs().cancel(ownId());
    } catch (ApiException e) {
      Refusal refusal = Refusal.of(e);
      if (refusal != Refusal.FINISHED && !(refusal == Refusal.NO_SUCH_JOB && hasSeenOutcome)) {
        throw explained(e);
      }
    }
  }

  private boolean cancelIfPending() {
    try {
      return parts
          .transactions()
          .run(connection -> {
            boolean isPending = parts.table().hasPending(connection, rowJobId);
            if (isPending) {
              parts.table().insertCancellation(connection, ownId(), parts.clock().instant());
            }
            return isPending;
          });
    } catch (SQLException e) {
      throw new IllegalStateException("cannot access the outbox: " + e.getMessage(), e);
    }
  }

  private RuntimeException explained(ApiException e) {
    return e.isNotFound()
        ? new IllegalStateException(
            "the job \""
                + knownId()
                + "\" is neither in the outbox nor in the cluster: its transaction has not"
                + " committed, another job held its unique key, or it was deleted, as at the"
                + " end of its retention",
            e)
        : e;
  }

  @Override
  public String toString() {
    return "job " + knownId();
  }
}
