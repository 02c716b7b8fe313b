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
