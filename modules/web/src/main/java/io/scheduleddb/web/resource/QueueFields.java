package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.MergePatch;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The parsed body of `PUT /queues/{name}`, or the result of a `PATCH`.
public final class QueueFields {
  public static final Map<String, FieldReader<QueueFields>> TABLE = table();

  /// The read-only fields, which appear only in responses.
  static final Set<String> SHOWN =
      Set.of(
          "namespace",
          "waiting",
          "waiting_since",
          "held_until",
          "in_flight",
          "leased",
          "workers",
          "handlers",
          "obstacles",
          "sleeping",
          "keys",
          "keys_complete",
          "reason");

  private static final ObjectReader<QueueFields> READER = reader();

  private final Map<String, Consumer<Queue.Changes>> assignments = new HashMap<>();
  private @Nullable String name;
  private boolean hasKeys;
  private boolean isExplanation;

  /// Whether to pause the queue; null if the request doesn't say.
  public @Nullable Boolean paused;

  private static ObjectReader<QueueFields> reader() {
    Map<String, FieldReader<QueueFields>> fields =
        new HashMap<>(new ObjectReader<>(TABLE, SHOWN).ignoringReadOnly().fields());
    fields.put("keys", (_, f) -> f.hasKeys = true);
    fields.put("keys_complete", (_, f) -> f.isExplanation = true);
    return new ObjectReader<>(Map.copyOf(fields), SHOWN);
  }

  private static Map<String, FieldReader<QueueFields>> table() {
    Map<String, FieldReader<QueueFields>> table = new HashMap<>();
    for (QueueField<?> each : QueueSchema.FIELDS) {
      table.put(each.name(), (in, f) -> f.assignments.put(each.name(), each.read(in)));
    }
    table.put("paused", field(Scalars::bool, (f, v) -> f.paused = v));
    table.put("name", field(Scalars::name, (f, v) -> f.name = v));
    return Map.copyOf(table);
  }

  /// Parses the body for the queue named `path`.
  public static QueueFields read(String json, String path) {
    return read(json, path, READER);
  }

  /// Applies a merge patch to the settings of the queue named `path`.
  ///
  /// @param stored null if the queue has no settings
  public static QueueFields patch(String patch, @Nullable Queue stored, String path) {
    JsonBuffer shown = new JsonBuffer().open('{');
    if (stored != null) {
      QueueSchema.write(stored, shown);
    }
    Map<String, Object> settings = MergePatch.read(JsonInput.decoded(shown.close('}').toBytes()));
    // Only a fair queue can have no limit, and there it is the default.
    settings.remove(QueueSchema.KEY_CONCURRENCY, "0");
    Map<String, Object> changes = MergePatch.read(patch);
    // The reader must also see an unknown field whose value is null, which merging would drop.
    changes.replaceAll((name, value) -> TABLE.containsKey(name) ? value : "false");
    return read(MergePatch.apply(settings, changes), path, new ObjectReader<>(TABLE, SHOWN));
  }

  private static QueueFields read(String json, String path, ObjectReader<QueueFields> reader) {
    QueueFields fields = new QueueFields();
    FieldErrors errors = new FieldErrors();
    reader.readBody(json, fields, errors);
    if (fields.name != null && !fields.name.equals(path)) {
      errors.add("/name", "must match the name in the path");
    }
    errors.refuse();
    return fields;
  }

  /// Parses queue settings that are nested in another body.
  public static QueueFields readInside(JsonInput in) {
    Scalars.expect(in, Event.START_OBJECT, "an object");
    QueueFields fields = new QueueFields();
    READER.readInside(in, fields);
    return fields;
  }

  /// Returns the settings, and throws if they conflict.
  public Queue queue(String name) {
    // Unless it was copied from a response, this is an attempt to configure single keys.
    if (hasKeys && !isExplanation) {
      throw new ProblemException(Problem.field("/keys", ObjectReader.READ_ONLY));
    }
    return Queue.unlimited(name)
        .copy(it -> {
          assignments.values().forEach(assignment -> assignment.accept(it));
          if (!assignments.containsKey(QueueSchema.KEY_CONCURRENCY)) {
            it.keyConcurrency = it.order.fair() ? 0 : 1;
          } else if (it.keyConcurrency == 0 && !it.order.fair()) {
            throw new ProblemException(
                Problem.field("/key_concurrency", QueueSchema.KEY_CONCURRENCY_RANGE));
          }
        });
  }

  /// Returns whether the parsed settings include this field.
  public boolean has(String field) {
    return assignments.containsKey(field);
  }
}
