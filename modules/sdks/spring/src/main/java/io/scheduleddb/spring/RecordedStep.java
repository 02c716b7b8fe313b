package io.scheduleddb.spring;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.PayloadCodec;
import io.scheduleddb.client.StepAction;
import io.scheduleddb.client.StepScope;
import io.scheduleddb.client.transaction.UncountedFailure;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;

/**
 * The work and the scope of a step that commits exactly once.
 *
 * <p>The record is the last write of the step's transaction, and its primary key lets only one
 * worker commit. It is read outside the transaction, where it can't cause a serialization failure:
 * before the work, and again after a failure. The second read covers a commit whose response was
 * lost, and a worker that has lost its lease but committed first. If a read fails, the step may
 * have committed, so {@code tryStep} must not give up on it.
 */
final class RecordedStep implements Callable<@Nullable Object>, StepScope {
  private final StepRecordTable records;
  private final JobContext job;
  private final StepRunner.Call call;
  private final StepTransaction transaction;

  /** The step's value as JSON. */
  private String json = "null";

  private boolean isRecorded;

  RecordedStep(
      StepRecordTable records, JobContext job, StepRunner.Call call, StepTransaction transaction) {
    this.records = records;
    this.job = job;
    this.call = call;
    this.transaction = transaction;
  }

  @Override
  public void run(StepAction work) throws Exception {
    String key = job.idempotencyKey(call.name());
    if (!findBefore(key)) {
      try {
        transaction.run(
            () -> {
              if (transaction.isLocal()) {
                records.requireJoined();
              }
              work.run();
            },
            () -> records.insert(key, job, json));
        return;
      } catch (Exception e) {
        if (job.stopReason().isPresent() || !findAfter(key, e)) {
          throw e;
        }
      }
    }
    work.run();
  }

  private boolean find(String key) {
    Optional<String> recorded = records.find(key);
    json = recorded.orElse(json);
    isRecorded = recorded.isPresent();
    return isRecorded;
  }

  private boolean findBefore(String key) {
    try {
      return find(key);
    } catch (DataAccessException e) {
      throw UncountedFailure.mark(e);
    }
  }

  private boolean findAfter(String key, Exception failure) {
    try {
      return find(key);
    } catch (DataAccessException alsoFailed) {
      UncountedFailure.mark(failure).addSuppressed(alsoFailed);
      return false;
    }
  }

  @Override
  public @Nullable Object call() throws Exception {
    PayloadCodec codec = records.codec();
    if (isRecorded) {
      if (json.equals("null")) {
        return null;
      }
      return call.type() == JsonObject.class
          ? JsonObject.parse(json)
          : codec.fromJson(json, call.type());
    }
    Object value = call.work().call();
    try {
      json =
          value == null || value instanceof JsonObject
              ? String.valueOf(value)
              : codec.toJson(value, call.type());
    } catch (Exception e) {
      throw StepTransaction.misuse(
          "the value of the step \"" + call.name() + "\" can't be stored: " + e.getMessage());
    }
    return value;
  }
}
