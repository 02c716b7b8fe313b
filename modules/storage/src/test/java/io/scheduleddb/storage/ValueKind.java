package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;

import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.dependency.PredecessorResult;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.store.JobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The kinds of text that jobs store, each written as the state machine writes it.
enum ValueKind {
  PAYLOAD,
  URL,
  PAST_PAYLOAD,
  RESULT,
  EXCERPT,
  ERROR,
  LOG,
  REPEATED_TRACE,
  REPEATED_ERROR,
  STEP,
  INPUT,
  SIGNAL,
  CHECKPOINT,
  OUTCOME_REASON,
  ENTRY_REASON;

  static final Instant DUE = at(60);

  /// Stores a new job with one value of this kind.
  void storeJob(JobStore.Writer writer, long number, String value) {
    writer.insert(StoreSamples.once(number), null);
    store(writer, number, value);
  }

  /// Stores a value for an existing job.
  void store(JobStore.Writer writer, long job, String value) {
    switch (this) {
      case PAYLOAD -> writer.replace(writer.job(job), StoreSamples.carrying(job, value), null);
      case URL -> writer.replace(writer.job(job), calling(job, value), null);
      case PAST_PAYLOAD -> {
        var last = writer.pastSpecs().before(job, Long.MAX_VALUE);
        long index = last == null ? 1 : last.index() + 1;
        writer.pastSpecs().keep(StoreSamples.carrying(job, value), index, DUE, true);
      }
      case RESULT -> {
        String excerpt = Utf8Text.head(value, LeaseReport.MAX_EXCERPT_BYTES);
        writer
            .notes()
            .putNote(job, DUE, ExecutionNote.result(1), excerpt.equals(value) ? null : value);
        end(writer, job, attempt(1, excerpt, null));
      }
      case EXCERPT -> writer.record(job, DUE, attempt(2, value, null));
      case ERROR -> end(writer, job, attempt(1, null, value));
      case LOG -> writer.notes().putNote(job, DUE, ExecutionNote.log(1), value);
      case REPEATED_TRACE -> {
        for (int number = 1; number <= 3; number++) {
          writer.notes().putNote(job, DUE, ExecutionNote.stackTrace(number), value);
        }
      }
      case REPEATED_ERROR -> {
        writer.record(job, DUE, attempt(1, null, value));
        writer.record(job, DUE, attempt(2, null, value));
        end(writer, job, attempt(3, null, value));
      }
      case STEP -> writer.notes().putNote(job, DUE, ExecutionNote.text("!value:load"), value);
      case INPUT ->
          writer.dependencies().put(job, DUE, new PredecessorResult("a", Outcome.COMPLETED, value));
      case SIGNAL -> writer.dependencies().put(signal(job, value));
      case CHECKPOINT -> writer.leases().put(LeaseStoreTest.lease(job, "r", 70).saving(value));
      case OUTCOME_REASON -> writer.record(job, DUE, Outcome.CANCELLED, DUE, value);
      case ENTRY_REASON -> {
        if (writer.entry(job, DUE) == null) {
          writer.put(entry(job, value));
        }
      }
    }
  }

  static SlotEntry entry(long job, String reason) {
    var cause = new SlotEntry.Cause(SlotEntry.Origin.REDELIVERED, null, 0, reason);
    return new SlotEntry(1, DUE, job, DUE, 1, cause);
  }

  static OutcomeSignal signal(long job, @Nullable String result) {
    var ending =
        new OutcomeSignal.Ending(Outcome.COMPLETED, result, SlotEntry.Origin.SCHEDULED, false);
    return new OutcomeSignal(job, DUE, job, job, 0, ending);
  }

  private static Job calling(long job, String path) {
    Target target =
        new Target.Http(
            "https://example.com/" + path,
            "POST",
            List.of(),
            "{}",
            Target.Body.ENVELOPE,
            Duration.ofSeconds(30));
    return StoreSamples.job(job, StoreSamples.once(job).spec().copy(it -> it.target = target));
  }

  private static void end(JobStore.Writer writer, long job, Attempt attempt) {
    writer.record(job, DUE, attempt);
    writer.record(job, DUE, Outcome.FAILED, DUE, null);
  }

  static Attempt attempt(int number, @Nullable String excerpt, @Nullable String error) {
    ErrorType type = error == null ? null : ErrorType.WORK_FAILED;
    var result = new Attempt.Result(DUE, at(61), 0, excerpt, type, error, null);
    return new Attempt(number, "node-1", 17, Duration.ofMillis(3), result);
  }
}
