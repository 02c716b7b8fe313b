package io.scheduleddb.web.job;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.web.json.CompactJson;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.Scalars;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An element of a batch whose jobs have their own idempotency keys.
///
/// @param json the unparsed job
public record KeyedJob(@Nullable String idempotencyKey, String json) {
  private static final String KEY = "idempotency_key";
  private static final String JOB = "job";
  private static final int MAX_KEY_LENGTH = 255;

  private static final ObjectReader<Map<String, String>> READER =
      new ObjectReader<>(
          Map.of(
              KEY, (in, fields) -> fields.put(KEY, key(in)),
              JOB, (in, fields) -> fields.put(JOB, CompactJson.copy(in))),
          Set.of());

  /// Parses an element. Throws a [ProblemException] if it is invalid.
  public static KeyedJob read(String element) {
    Map<String, String> fields = new HashMap<>();
    FieldErrors errors = new FieldErrors();
    READER.readBody(element, fields, errors);
    errors.refuse();
    String job = fields.get(JOB);
    if (job == null) {
      throw new ProblemException(Problem.field("/" + JOB, "is missing"));
    }
    return new KeyedJob(fields.get(KEY), job);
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
