package io.scheduleddb.web.job;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.Scalars;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An element of a batch whose jobs have their own idempotency keys.
public final class KeyedJob {
  private static final String KEY = "idempotency_key";
  private static final String JOB = "job";
  private static final int MAX_KEY_LENGTH = 255;

  private static final ObjectReader<KeyedJob> READER =
      new ObjectReader<>(
          Map.of(
              KEY, (in, element) -> element.idempotencyKey = key(in),
              JOB, (in, element) -> element.readJob(in)),
          Set.of());

  /// The job's errors have the same pointers as in a single request.
  private final FieldErrors jobErrors = new FieldErrors();

  private @Nullable String idempotencyKey;
  private @Nullable JobForm job;

  private KeyedJob() {}

  /// Parses an element. Throws a [ProblemException] if it is invalid.
  ///
  /// @param namespace qualifies the idempotency key
  public static JobDraft read(String json, NamespaceName namespace) {
    KeyedJob element = new KeyedJob();
    FieldErrors errors = new FieldErrors();
    READER.readBody(json, element, errors);
    errors.refuse();
    JobForm job = element.job;
    if (job == null) {
      throw new ProblemException(Problem.field("/" + JOB, "is missing"));
    }
    return job.draft(json, LocalNames.key(element.idempotencyKey, namespace), element.jobErrors);
  }

  private void readJob(JsonInput in) {
    job = new JobForm();
    job.parseWithFingerprint(in, jobErrors);
  }

  /// Accepts the same keys as the `Idempotency-Key` header.
  private static String key(JsonInput in) {
    String key = Scalars.text(in, MAX_KEY_LENGTH);
    if (key.isBlank()
        || !key.chars().allMatch(c -> c >= ' ' && c < 0x7f && c != '"' && c != '\\')) {
      throw new InvalidFieldException(
          "must be 1 to 255 printable ASCII characters, without quotes or backslashes");
    }
    return key;
  }
}
