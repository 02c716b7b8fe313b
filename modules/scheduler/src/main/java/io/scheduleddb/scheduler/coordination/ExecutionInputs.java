package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.PredecessorResult;
import io.scheduleddb.api.dependency.UpstreamFailure;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NoteStore;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What an execution receives in addition to its job's spec.
///
/// @param payload the payload of its trigger, or null to use the job's
/// @param after the JSON array that describes the predecessors that have ended, or null if the job
///   has none
public record ExecutionInputs(@Nullable String payload, @Nullable String after) {
  public static final ExecutionInputs NONE = new ExecutionInputs(null, null);

  /// The limit for the results in `after` that exceed an excerpt, together.
  public static final int MAX_LARGE_RESULT_BYTES = 512 << 10;

  /// The limit for the other results in `after` together, in bytes.
  private static final int MAX_RESULT_BYTES = 256 << 10;

  /// The same for the errors.
  private static final int MAX_ERROR_BYTES = 64 << 10;

  /// An estimate of the size of one element of `after`.
  private static final int BYTES_PER_PREDECESSOR = 1 << 10;

  /// Reads the inputs of an execution.
  ///
  /// @param mayBeTriggered false if the execution is known to be scheduled, which saves a query
  public static ExecutionInputs of(
      JobStore.Reader reader, long job, JobSpec spec, Instant due, boolean mayBeTriggered) {
    return of(reader, job, spec, due, mayBeTriggered, _ -> true);
  }

  /// Reads the inputs of an execution, with only some of the results.
  ///
  /// @param showsResult gets the name of each predecessor that has ended
  public static ExecutionInputs of(
      JobStore.Reader reader,
      long job,
      JobSpec spec,
      Instant due,
      boolean mayBeTriggered,
      Predicate<String> showsResult) {
    String payload = mayBeTriggered ? reader.notes().payload(job, due) : null;
    if (!(spec.schedule() instanceof Schedule.After after)) {
      return payload == null ? NONE : new ExecutionInputs(payload, null);
    }
    Instant run = after.recurring() ? due : DependentRun.ONCE;
    List<PredecessorResult> results = reader.dependencies().results(job, run);
    Function<PredecessorResult, @Nullable String> failures =
        result ->
            after.outcome() == AfterOutcome.UPSTREAM_FAILED
                    || DependentRun.Tally.isFailure(result.outcome())
                ? reader.notes().note(job, run, ExecutionNote.failureVia(result.name()))
                : null;
    return new ExecutionInputs(payload, json(after.predecessors(), results, failures, showsResult));
  }

  /// Estimates how many bytes the inputs add to a call or lease, without reading the results.
  public static int bytes(NoteStore.Reader notes, Job job, SlotEntry entry) {
    String payload = mayBeTriggered(entry) ? notes.payload(job.number(), entry.due()) : null;
    int results = job.spec().schedule().predecessors().size() * BYTES_PER_PREDECESSOR;
    Integer large =
        results == 0
            ? null
            : notes.note(
                job.number(), DependentRun.of(job, entry.due()), ExecutionNote.LARGE_INPUTS);
    return (payload == null ? 0 : payload.length())
        + (large == null ? 0 : large)
        + Math.min(results, MAX_RESULT_BYTES);
  }

  /// Returns the size of a result that exceeds an excerpt, and otherwise 0.
  public static int largeBytes(@Nullable String result) {
    int bytes = Utf8Text.size(result);
    return bytes > LeaseReport.MAX_EXCERPT_BYTES ? bytes : 0;
  }

  /// Returns whether an excerpt may have been cut, because it has no room for the widest character.
  public static boolean fillsExcerpt(String excerpt) {
    return Utf8Text.size(excerpt) + 4 > LeaseReport.MAX_EXCERPT_BYTES;
  }

  /// Converts a stored result or response excerpt for [AttemptOutput#writeResult]. A response that
  /// isn't JSON becomes a string.
  public static @Nullable String asResult(@Nullable String stored) {
    if (stored == null || stored.isEmpty()) {
      return null;
    }
    if (stored.equals(AttemptOutput.TRUNCATED)
        || stored.equals(AttemptOutput.OMITTED)
        || largeBytes(stored) > 0
        || JsonSyntax.isValid(stored)) {
      return stored.strip();
    }
    return fillsExcerpt(stored)
        ? AttemptOutput.TRUNCATED
        : new JsonBuffer().text(stored).toString();
  }

  public static boolean mayBeTriggered(SlotEntry entry) {
    return entry.cause().origin() != SlotEntry.Origin.SCHEDULED;
  }

  /// Returns the job's request with the payload of this execution.
  public Target.Http applyTo(Target.Http target) {
    return payload == null ? target : target.withJsonPayload(payload);
  }

  private static String json(
      List<String> names,
      List<PredecessorResult> results,
      Function<PredecessorResult, @Nullable String> failures,
      Predicate<String> showsResult) {
    Map<String, PredecessorResult> byName = new HashMap<>();
    results.forEach(result -> byName.put(result.name(), result));
    JsonBuffer out = new JsonBuffer().open('[');
    int roomBytes = MAX_RESULT_BYTES;
    int errorRoomBytes = MAX_ERROR_BYTES;
    for (String name : names) {
      PredecessorResult predecessor = byName.get(name);
      if (predecessor == null) {
        continue;
      }
      out.open('{').name("job_id").text(name).name("outcome").text(predecessor.outcome().text());
      String result = predecessor.result();
      if (!showsResult.test(name)) {
        out.name("result_omitted").bool(true);
      } else if (result != null && !result.isEmpty()) {
        String value = asResult(result);
        if (AttemptOutput.TRUNCATED.equals(value) && !result.equals(value)) {
          // The start of a long response is still passed on, as text.
          AttemptOutput.writeResult(value, out);
          value = new JsonBuffer().text(result).toString();
        }
        boolean isLarge = largeBytes(result) > 0;
        roomBytes -= isLarge ? 0 : Utf8Text.size(value);
        AttemptOutput.writeResult(isLarge || roomBytes >= 0 ? value : AttemptOutput.OMITTED, out);
      }
      String failure = showsResult.test(name) ? failures.apply(predecessor) : null;
      if (failure != null && errorRoomBytes > 0) {
        errorRoomBytes -= failure.getBytes(StandardCharsets.UTF_8).length;
        write(UpstreamFailure.parse(failure), name, showsResult, out);
      }
      out.close('}');
    }
    return out.close(']').toString();
  }

  private static void write(
      UpstreamFailure failure, String predecessor, Predicate<String> showsResult, JsonBuffer out) {
    if (showsResult.test(failure.job())) {
      out.name("error").text(failure.error());
      if (!failure.job().equals(predecessor)) {
        out.name("failed_job_id").text(failure.job());
      }
    }
  }
}
