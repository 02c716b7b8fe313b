package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Surrogates;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The parsed members of one key in a queue's `key_overrides`.
final class KeyOverrideFields {
  /// The limit of a job's `concurrency_key`.
  private static final int MAX_KEY_LENGTH = 256;

  private static final ObjectReader<KeyOverrideFields> READER =
      new ObjectReader<>(
          Map.of(
              "concurrency",
              field(
                  in -> (int) Scalars.integer(in, 1, Queue.MAX_CONCURRENCY),
                  (f, v) -> f.concurrency = v),
              "rate",
              field(RateFields::readWithBurst, (f, v) -> f.rate = v)),
          Set.of());

  private int concurrency;
  private Queue.@Nullable Rate rate;

  /// Parses all keys. A key without any limit has no override, so a patch can remove its last one.
  static KeyOverrides read(JsonInput in) {
    Scalars.expect(in, Event.START_OBJECT, "an object with a member for each concurrency key");
    Map<String, KeyOverrides.Limits> byKey = new HashMap<>();
    FieldErrors errors = new FieldErrors();
    ObjectReader.readMembers(in, errors, key -> readKey(key, in, byKey));
    errors.throwInside();
    if (byKey.size() > KeyOverrides.MAX_KEYS) {
      throw new InvalidFieldException(
          "must have at most " + KeyOverrides.MAX_KEYS + " keys, not " + byKey.size());
    }
    return new KeyOverrides(byKey);
  }

  private static void readKey(String key, JsonInput in, Map<String, KeyOverrides.Limits> byKey) {
    if (in.event() == Event.VALUE_NULL) {
      return;
    }
    if (key.isBlank()
        || key.length() > MAX_KEY_LENGTH
        || key.indexOf(0) >= 0
        || Surrogates.anyAlone(key)) {
      throw new InvalidFieldException(
          "must be a concurrency_key: 1 to %d characters, not blank, without NUL or unpaired surrogates"
              .formatted(MAX_KEY_LENGTH));
    }
    Scalars.expect(in, Event.START_OBJECT, "an object with concurrency, rate or both");
    KeyOverrideFields fields = new KeyOverrideFields();
    READER.readInside(in, fields);
    if (fields.concurrency > 0 || fields.rate != null) {
      byKey.put(key, new KeyOverrides.Limits(fields.concurrency, fields.rate));
    }
  }

  static void write(String name, KeyOverrides overrides, JsonBuffer out) {
    out.name(name).open('{');
    overrides
        .byKey()
        .forEach((key, limits) -> {
          out.escapedName(key).open('{');
          if (limits.concurrency() > 0) {
            out.name("concurrency").number(limits.concurrency());
          }
          RateFields.write("rate", limits.rate(), out);
          out.close('}');
        });
    out.close('}');
  }
}
