package io.scheduleddb.web.job;

import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.ProblemWriter;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The response to a batch, with one result per job in request order. A result has the job's ID but
/// not its fields, so even the largest batch has a response of only a few megabytes.
public final class BatchResponse {
  /// The maximum number of field errors that are reported per job.
  private static final int MAX_ERRORS_PER_JOB = 5;

  /// Once the response has this size, further problems get a truncated detail and no field errors.
  /// Field errors can be long, because their pointers repeat field names from the request.
  private static final int ABBREVIATE_AFTER_BYTES = 4 << 20;

  private static final int ABBREVIATED_LENGTH = 100;

  private final JsonBuffer out = new JsonBuffer().open('{').name("results").open('[');
  private int created;
  private int existing;
  private int refused;
  private @Nullable Problem unavailable;

  public void stored(int index, Reply.Stored stored) {
    beginStored(index, stored);
    out.close('}');
  }

  /// Adds a result like the minimal response to a single create.
  public void receipt(int index, Reply.Stored stored) {
    beginStored(index, stored);
    JobWriter.writeHolder(stored, out);
    out.close('}');
  }

  /// Adds a result that includes the whole job, unless the response has already become too large.
  public void stored(int index, Reply.Stored stored, Consumer<JsonBuffer> job) {
    beginStored(index, stored);
    if (out.length() <= ABBREVIATE_AFTER_BYTES) {
      job.accept(out.name("job"));
    }
    out.close('}');
  }

  private void beginStored(int index, Reply.Stored stored) {
    if (stored.isNewToClient()) {
      created++;
    } else {
      existing++;
    }
    begin(index, stored.isNewToClient() ? 201 : 200);
    JobWriter.writeReceipt(stored, out);
  }

  /// Adds the result of a dry run. Nothing is stored, so the result has an ID only if the client
  /// set one.
  public void previewed(
      int index,
      @Nullable JobId id,
      JobService.Preview preview,
      boolean exists,
      boolean isDuplicate) {
    begin(index, 200);
    if (exists || isDuplicate) {
      existing++;
    }
    if (isDuplicate) {
      out.name("duplicate").bool(true);
    }
    if (id != null) {
      out.name("id").text(id.name());
    }
    out.maybeInstant("next_due", preview.outlook().next().stream().findFirst().orElse(null));
    out.close('}');
  }

  /// Adds the result for a rejected job. If the problem is `UNAVAILABLE`, the job may or may not
  /// have been stored. With any other problem, it wasn't stored.
  public void refused(int index, Problem problem) {
    refused++;
    if (unavailable == null && problem.kind() == Problem.Kind.UNAVAILABLE) {
      unavailable = problem;
    }
    begin(index, problem.kind().status());
    out.name("problem");
    ProblemWriter.write(abbreviated(problem.of(index)), out, "");
    out.close('}');
  }

  private Problem abbreviated(Problem problem) {
    if (out.length() > ABBREVIATE_AFTER_BYTES) {
      String detail = problem.detail();
      return problem.reworded(
          detail.substring(0, Math.min(detail.length(), ABBREVIATED_LENGTH)), List.of());
    }
    int errorCount = Math.min(problem.errors().size(), MAX_ERRORS_PER_JOB);
    return problem.reworded(problem.detail(), problem.errors().subList(0, errorCount));
  }

  private void begin(int index, int status) {
    out.open('{').name("index").number(index).name("status").number(status);
  }

  /// Returns the temporary problem that kept the whole batch from being stored. Returns null if any
  /// job was stored or all were rejected permanently.
  public @Nullable Problem unavailable() {
    return created + existing == 0 ? unavailable : null;
  }

  public boolean anyCreated() {
    return created > 0;
  }

  public ApiResponse respond(Status status) {
    out.close(']').name("created").number(created).name("existing").number(existing);
    out.name("refused").number(refused).close('}');
    return ApiResponse.json(status, out).creating(created);
  }
}
