package io.scheduleddb.client;

import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * Converts payloads, results and checkpoints to and from JSON. Pass one to {@link
 * ScheduledDbClient.Builder#payloadCodec} to use any class with your own JSON library.
 * Implementations must be thread-safe.
 */
public interface PayloadCodec {
  /**
   * Returns a value as JSON text.
   *
   * @throws Exception if the value cannot be converted
   */
  String toJson(Object value) throws Exception;

  /**
   * Returns a value as JSON text that {@link #fromJson} can convert to {@code type}. Override this
   * if your library needs the declared type, for example to write the type IDs of a list's
   * elements. The fields of subclasses must be written, too.
   *
   * @param type the declared type of a task's payload or result, or of a step's value
   * @throws Exception if the value cannot be converted
   */
  default String toJson(Object value, Type type) throws Exception {
    return toJson(value);
  }

  /**
   * Converts JSON text to an instance of {@code type}.
   *
   * @throws Exception if the text does not fit the type
   */
  @Nullable Object fromJson(String json, Type type) throws Exception;

  /**
   * Returns the default codec, which supports records, enums, maps, lists, sets, strings, numbers,
   * booleans, {@code UUID}, {@code Instant}, {@code LocalDate} and {@code Duration}.
   */
  static PayloadCodec plain() {
    return PlainCodec.INSTANCE;
  }
}
