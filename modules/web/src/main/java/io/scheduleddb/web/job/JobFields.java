package io.scheduleddb.web.job;

import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// The readers for the fields of `POST /jobs`, derived from [JobSchema]. Unknown fields are
/// rejected.
public final class JobFields {
  /// Maps each value of `type` to whether the job is recurring.
  public static final Map<String, Boolean> TYPES = new LinkedHashMap<>();

  private static final Set<String> LEGACY_TYPES = Set.of("unico", "recurrente");

  static {
    TYPES.put("one_time", false);
    TYPES.put("recurring", true);
    TYPES.put("unico", false);
    TYPES.put("recurrente", true);
  }

  /// The fields that the legacy API also has.
  private static final Set<JobField<?>> LEGACY_FIELDS =
      Set.of(
          JobSchema.ID,
          JobSchema.TIMESTAMP,
          JobSchema.CRON_EXPRESSION,
          JobSchema.LAST_DATE,
          JobSchema.WEBHOOK_URL);

  private static final ObjectReader<JobForm> RETRIES =
      new ObjectReader<>(table(JobSchema.RETRIES), Set.of());

  public static final Map<String, FieldReader<JobForm>> TABLE = table();

  public static final ObjectReader<JobForm> READER = new ObjectReader<>(TABLE, JobSchema.SHOWN);

  /// Also accepts the read-only fields of a `GET` response, and ignores them.
  public static final ObjectReader<JobForm> READER_IGNORING_READ_ONLY = READER.ignoringReadOnly();

  private JobFields() {}

  /// Returns the field names of `retry`.
  public static Set<String> namesOfRetries() {
    return RETRIES.fields().keySet();
  }

  private static Map<String, FieldReader<JobForm>> table() {
    Map<String, FieldReader<JobForm>> table = new HashMap<>(table(""));
    table.put(JobSchema.TYPE.name(), JobFields::readType);
    table.put(JobSchema.RETRIES, JobFields::readRetries);
    return Map.copyOf(table);
  }

  private static Map<String, FieldReader<JobForm>> table(String group) {
    Map<String, FieldReader<JobForm>> table = new HashMap<>();
    for (JobField<?> field : JobSchema.fields()) {
      if (field.group().equals(group)) {
        FieldReader<JobForm> reader = (in, form) -> form.take(field, in);
        table.put(field.name(), LEGACY_FIELDS.contains(field) ? lenient(field, reader) : reader);
      }
    }
    return Map.copyOf(table);
  }

  private static void readType(JsonInput in, JobForm form) {
    form.values.set(JobSchema.TYPE, Scalars.choice(in, TYPES));
    form.legacy = LEGACY_TYPES.contains(in.text());
  }

  private static void readRetries(JsonInput in, JobForm form) {
    Scalars.expect(in, Event.START_OBJECT, "an object");
    RETRIES.readInside(in, form);
  }

  /// The legacy API treats `null` and an empty string as absent. The error is deferred, because the
  /// parser can't tell whether this is a legacy request until it has read the whole body.
  private static FieldReader<JobForm> lenient(JobField<?> field, FieldReader<JobForm> reader) {
    return (in, form) -> {
      boolean empty =
          in.event() == Event.VALUE_NULL
              || (in.event() == Event.VALUE_STRING && in.text().isEmpty());
      try {
        reader.read(in, form);
      } catch (InvalidFieldException bad) {
        if (!empty) {
          throw bad;
        }
        form.deferredErrors.put(field.name(), bad);
      }
    };
  }
}
