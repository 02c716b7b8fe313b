package io.scheduleddb.api.codec;

import io.scheduleddb.api.Invariant;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Writes the protobuf wire format into a single growing buffer. A nested message is written in
/// place and its length is inserted afterward. This avoids the separate pass that protobuf's own
/// writer needs to compute sizes. Fields are written in call order; if that is ascending field
/// order, the output is identical to protobuf's.
///
/// Most methods omit a field that has its default value; the `maybe` methods omit only null.
/// Instants and durations that aren't whole milliseconds, and strings that aren't valid Unicode,
/// are rejected. Encoding would change such values. The replicas would then diverge, because the
/// leader applies the original command and followers apply the decoded one. Not thread-safe.
public final class ProtoWriter {
  private static final int VARINT = 0;
  private static final int FIXED64 = 1;
  private static final int LENGTH = 2;

  private byte[] bytes = new byte[256];
  private int size;

  /// Creates an empty writer.
  public ProtoWriter() {}

  /// Returns the number of bytes written.
  public int size() {
    return size;
  }

  /// Discards everything after the first `size` bytes.
  public void truncate(int size) {
    this.size = size;
  }

  public byte[] toBytes() {
    return Arrays.copyOf(bytes, size);
  }

  public void number(int field, long value) {
    if (value != 0) {
      tag(field, VARINT);
      varint(value);
    }
  }

  public void flag(int field, boolean value) {
    number(field, value ? 1 : 0);
  }

  public void decimal(int field, double value) {
    maybeDecimal(field, Double.doubleToRawLongBits(value) == 0 ? null : value);
  }

  public void maybeDecimal(int field, @Nullable Double value) {
    if (value != null) {
      long bits = Double.doubleToRawLongBits(value);
      tag(field, FIXED64);
      reserve(Long.BYTES);
      for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
        bytes[size++] = (byte) (bits >>> shift);
      }
    }
  }

  public void time(int field, Instant value) {
    number(field, zigzag(millis(value)));
  }

  public void maybeTime(int field, @Nullable Instant value) {
    if (value != null) {
      tag(field, VARINT);
      varint(zigzag(millis(value)));
    }
  }

  /// Writes a packed repeated field.
  public void times(int field, List<Instant> values) {
    if (!values.isEmpty()) {
      message(field, values, (out, all) -> all.forEach(each -> out.varint(zigzag(millis(each)))));
    }
  }

  public void span(int field, Duration value) {
    number(field, millis(value));
  }

  public void maybeSpan(int field, @Nullable Duration value) {
    if (value != null) {
      maybeNumber(field, millis(value));
    }
  }

  public void maybeNumber(int field, long value) {
    tag(field, VARINT);
    varint(value);
  }

  public void text(int field, String value) {
    if (!value.isEmpty()) {
      maybeText(field, value);
    }
  }

  public void maybeText(int field, @Nullable String value) {
    if (value != null) {
      message(field, value, ProtoWriter::characters);
    }
  }

  /// Writes raw bytes.
  public void octets(int field, byte[] value) {
    tag(field, LENGTH);
    varint(value.length);
    reserve(value.length);
    System.arraycopy(value, 0, bytes, size, value.length);
    size += value.length;
  }

  public <E extends Enum<E>> void maybeConstant(int field, @Nullable E value, ProtoEnums<E> type) {
    if (value != null) {
      maybeNumber(field, type.number(value));
    }
  }

  public <T> void maybeMessage(int field, @Nullable T value, BiConsumer<ProtoWriter, T> body) {
    if (value != null) {
      message(field, value, body);
    }
  }

  public <T> void messages(int field, List<T> values, BiConsumer<ProtoWriter, T> body) {
    values.forEach(value -> message(field, value, body));
  }

  /// Writes a nested message, even if it is empty.
  public <T> void message(int field, T value, BiConsumer<ProtoWriter, ? super T> body) {
    tag(field, LENGTH);
    reserve(1);
    int start = ++size;
    body.accept(this, value);
    int length = size - start;
    int extra = (Integer.SIZE - 1 - Integer.numberOfLeadingZeros(length | 1)) / 7;
    if (extra > 0) {
      reserve(extra);
      System.arraycopy(bytes, start, bytes, start + extra, length);
    }
    size = start - 1;
    varint(length);
    size += length;
  }

  void encodedField(int field, int type, byte[] source, int start, int length) {
    tag(field, type);
    reserve(length);
    System.arraycopy(source, start, bytes, size, length);
    size += length;
  }

  private void characters(String text) {
    int length = text.length();
    reserve(length);
    for (int i = 0; i < length; i++) {
      char c = text.charAt(i);
      if (c >= 0x80) {
        encoded(text.substring(i));
        return;
      }
      bytes[size++] = (byte) c;
    }
  }

  private void encoded(String text) {
    try {
      ByteBuffer utf8 = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
      int length = utf8.remaining();
      reserve(length);
      utf8.get(bytes, size, length);
      size += length;
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException("text contains an unpaired surrogate", e);
    }
  }

  private void tag(int field, int type) {
    varint((long) field << 3 | type);
  }

  private void varint(long value) {
    reserve(10);
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      bytes[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[size++] = (byte) rest;
  }

  private void reserve(int more) {
    if (bytes.length - size < more) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, size + more));
    }
  }

  private static long zigzag(long value) {
    return value << 1 ^ value >> 63;
  }

  private static long millis(Instant value) {
    long millis = value.toEpochMilli();
    boolean isWholeMillis = Instant.ofEpochMilli(millis).equals(value);
    Invariant.check(isWholeMillis, "instant not in whole milliseconds", value);
    return millis;
  }

  private static long millis(Duration value) {
    long millis = value.toMillis();
    Invariant.check(
        Duration.ofMillis(millis).equals(value), "span not in whole milliseconds", value);
    return millis;
  }
}
