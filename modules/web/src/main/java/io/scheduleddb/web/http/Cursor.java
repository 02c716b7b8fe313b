package io.scheduleddb.web.http;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.AttemptFailure;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.store.QueueBacklog;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// Encodes a position in a list as an opaque cursor. The server keeps no state for it.
public final class Cursor {
  private Cursor() {}

  public static String of(long... values) {
    ByteBuffer bytes = ByteBuffer.allocate(values.length * Long.BYTES);
    for (long value : values) {
      bytes.putLong(value);
    }
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
  }

  public static String of(Instant instant) {
    return of(instant.toEpochMilli());
  }

  public static String of(HistoryEntry.Place place) {
    return of(place.recordedAt().toEpochMilli(), place.job(), place.due().toEpochMilli());
  }

  public static String of(AttemptFailure.Place place) {
    return of(place.at().toEpochMilli(), place.job(), place.due().toEpochMilli(), place.attempt());
  }

  public static String of(ExecutionService.OpenPlace place) {
    SlotEntry entry = place.after();
    return of(
        place.section().ordinal(),
        entry.slot(),
        entry.at().toEpochMilli(),
        entry.job(),
        entry.due().toEpochMilli());
  }

  /// Decodes the `cursor` parameter as a position among open executions. Returns null if the
  /// parameter is absent or has the length of another kind of cursor.
  public static ExecutionService.@Nullable OpenPlace openPlace(QueryParameters query) {
    String text = query.one("cursor");
    long[] value =
        text == null || text.length() != of(new long[5]).length() ? null : values(query, 5);
    if (value == null) {
      return null;
    }
    ExecutionService.Section[] sections = ExecutionService.Section.values();
    if (value[0] >= sections.length) {
      throw invalidCursor();
    }
    return new ExecutionService.OpenPlace(
        sections[(int) value[0]],
        new SlotEntry(
            value[1], Instant.ofEpochMilli(value[2]), value[3], Instant.ofEpochMilli(value[4]), 0));
  }

  public static String of(String name) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /// Returns the name in the `cursor` parameter, or an empty string if there is none.
  public static String text(QueryParameters query) {
    String text = query.one("cursor");
    try {
      return text == null
          ? ""
          : new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw QueryParameters.bad(
          "cursor", "is not a valid cursor; use next_cursor from the previous page");
    }
  }

  /// Returns the number in the `cursor` parameter, or 0 if there is none.
  public static long number(QueryParameters query) {
    long[] value = values(query, 1);
    return value == null ? 0 : value[0];
  }

  /// Returns the instant in the `cursor` parameter, or null if there is none.
  public static @Nullable Instant instant(QueryParameters query) {
    long[] value = values(query, 1);
    return value == null ? null : Instant.ofEpochMilli(value[0]);
  }

  /// Decodes the `cursor` parameter as a position in a list that spans several jobs. Returns null
  /// if the parameter is absent.
  public static HistoryEntry.@Nullable Place place(QueryParameters query) {
    long[] value = values(query, 3);
    return value == null
        ? null
        : new HistoryEntry.Place(
            Instant.ofEpochMilli(value[0]), value[1], Instant.ofEpochMilli(value[2]));
  }

  /// Decodes the `cursor` parameter as a position in the list of leases. Returns null if the
  /// parameter is absent.
  public static LeaseStatus.@Nullable Position leasePosition(QueryParameters query) {
    long[] value = values(query, 2);
    return value == null
        ? null
        : new LeaseStatus.Position(value[0], Instant.ofEpochMilli(value[1]));
  }

  /// Decodes the `cursor` parameter as a position among failed attempts.
  public static AttemptFailure.Place attemptPlace(QueryParameters query) {
    long[] value = values(query, 4);
    return value == null
        ? AttemptFailure.Place.START
        : new AttemptFailure.Place(
            Instant.ofEpochMilli(value[0]), value[1], Instant.ofEpochMilli(value[2]), value[3]);
  }

  /// Decodes the `cursor` parameter as a position in the backlog of a queue.
  public static QueueBacklog.Position backlogPosition(QueryParameters query) {
    long[] value = values(query, 2);
    return value == null
        ? QueueBacklog.Position.START
        : new QueueBacklog.Position(value[0], Instant.ofEpochMilli(value[1]));
  }

  private static long @Nullable [] values(QueryParameters query, int count) {
    String text = query.one("cursor");
    if (text == null) {
      return null;
    }
    try {
      byte[] bytes = Base64.getUrlDecoder().decode(text);
      long[] values = new long[count];
      ByteBuffer.wrap(bytes).asLongBuffer().get(values);
      if (bytes.length == count * Long.BYTES && Arrays.stream(values).allMatch(v -> v >= 0)) {
        return values;
      }
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      // Reported below.
    }
    throw invalidCursor();
  }

  private static ProblemException invalidCursor() {
    return QueryParameters.bad(
        "cursor", "is not a valid cursor; use next_cursor from the previous page");
  }
}
