package io.scheduleddb.api.codec;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads the fields of one message by number, in any order. An absent field has its protobuf
/// default, or is null for the `maybe` methods. Each call scans the message, so the most frequent
/// messages use [ProtoReader] directly.
public final class ProtoFields {
  private final byte[] bytes;
  private final int start;
  private final int end;

  ProtoFields(byte[] bytes, int start, int end) {
    this.bytes = bytes;
    this.start = start;
    this.end = end;
  }

  /// Returns the value of a required field, or throws if it is missing.
  public static <T> T required(@Nullable T value, String what) {
    if (value == null) {
      throw new UnreadableMessageException("no " + what);
    }
    return value;
  }

  /// Returns every value of a repeated field.
  public <T> List<T> all(int field, Function<ProtoReader, T> value) {
    List<T> values = new ArrayList<>();
    ProtoReader in = new ProtoReader(bytes, start, end);
    while (in.next()) {
      if (in.field() == field) {
        values.add(value.apply(in));
      } else {
        in.skip();
      }
    }
    return values;
  }

  /// Returns the last value of a field, or null if it is absent.
  public <T> @Nullable T maybe(int field, Function<ProtoReader, T> value) {
    T last = null;
    ProtoReader in = new ProtoReader(bytes, start, end);
    while (in.next()) {
      if (in.field() == field) {
        last = value.apply(in);
      } else {
        in.skip();
      }
    }
    return last;
  }

  public boolean has(int field) {
    ProtoReader in = new ProtoReader(bytes, start, end);
    while (in.next() && in.field() != field) {
      in.skip();
    }
    return in.field() == field;
  }

  public long number(int field) {
    return Objects.requireNonNullElse(maybe(field, ProtoReader::number), 0L);
  }

  public int small(int field) {
    return (int) number(field);
  }

  public boolean flag(int field) {
    return number(field) != 0;
  }

  public Duration span(int field) {
    return Duration.ofMillis(number(field));
  }

  public String text(int field) {
    return Objects.requireNonNullElse(maybeText(field), "");
  }

  public @Nullable String maybeText(int field) {
    return maybe(field, ProtoReader::text);
  }

  public Instant time(int field) {
    return Objects.requireNonNullElse(maybeTime(field), Instant.EPOCH);
  }

  public @Nullable Instant maybeTime(int field) {
    return maybe(field, ProtoReader::time);
  }

  public List<Instant> times(int field) {
    return all(field, in -> in.times(List.of())).stream().flatMap(List::stream).toList();
  }

  public <E extends Enum<E>> E constant(int field, ProtoEnums<E> type) {
    return Objects.requireNonNullElse(maybeConstant(field, type), type.constants().getFirst());
  }

  public <E extends Enum<E>> @Nullable E maybeConstant(int field, ProtoEnums<E> type) {
    return maybe(field, type::read);
  }

  /// Returns a nested message, or throws if it is missing.
  public <T> T message(int field, Function<ProtoReader, T> body) {
    T value = maybeMessage(field, body);
    if (value == null) {
      throw new UnreadableMessageException("no message in field " + field);
    }
    return value;
  }

  public <T> @Nullable T maybeMessage(int field, Function<ProtoReader, T> body) {
    return maybe(field, in -> in.message(body));
  }

  public <T> List<T> messages(int field, Function<ProtoReader, T> body) {
    return all(field, in -> in.message(body));
  }
}
