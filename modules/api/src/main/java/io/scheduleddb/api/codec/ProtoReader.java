package io.scheduleddb.api.codec;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/// Reads the output of [ProtoWriter]. Call `next()` to advance to a field, then either read its
/// value with exactly one method or call `skip()`. Malformed input or an unexpected wire type
/// causes an [UnreadableMessageException]. Not thread-safe.
public final class ProtoReader {
  private static final int VARINT = 0;
  private static final int FIXED64 = 1;
  private static final int LENGTH = 2;
  private static final int FIXED32 = 5;
  private static final int MAX_FIELD_NUMBER = (1 << 29) - 1;

  private final byte[] bytes;
  private int position;

  /// The offset at which the current message ends.
  private int end;

  private int field;
  private int type;

  public ProtoReader(byte[] bytes) {
    this(bytes, 0, bytes.length);
  }

  ProtoReader(byte[] bytes, int start, int end) {
    this.bytes = bytes;
    this.position = start;
    this.end = end;
  }

  /// Consumes the rest of the current message, and returns its fields for reading by number.
  public ProtoFields fields() {
    int start = position;
    while (next()) {
      skip();
    }
    return new ProtoFields(bytes, start, end);
  }

  /// Advances to the next field of the current message, or returns false at its end.
  public boolean next() {
    if (position == end) {
      field = 0;
      return false;
    }
    long tag = varint();
    type = (int) tag & 7;
    long number = tag >>> 3;
    if (number == 0 || number > MAX_FIELD_NUMBER) {
      throw new UnreadableMessageException("field " + number);
    }
    field = (int) number;
    return true;
  }

  /// Returns the number of the current field.
  public int field() {
    return field;
  }

  public void skip() {
    switch (type) {
      case VARINT -> varint();
      case FIXED64 -> take(Long.BYTES);
      case LENGTH -> take(length());
      case FIXED32 -> take(Integer.BYTES);
      default -> throw new UnreadableMessageException("field " + field + " has wire type " + type);
    }
  }

  /// Copies the current field to `out` without decoding it.
  public void copyTo(ProtoWriter out) {
    int start = position;
    skip();
    out.encodedField(field, type, bytes, start, position - start);
  }

  public long number() {
    expect(VARINT);
    return varint();
  }

  public int small() {
    return (int) number();
  }

  public boolean flag() {
    return number() != 0;
  }

  public double decimal() {
    expect(FIXED64);
    int start = take(Long.BYTES);
    long bits = 0;
    for (int i = Long.BYTES - 1; i >= 0; i--) {
      bits = bits << Byte.SIZE | (bytes[start + i] & 0xFF);
    }
    return Double.longBitsToDouble(bits);
  }

  public Instant time() {
    expect(VARINT);
    return signedTime();
  }

  private Instant signedTime() {
    long zigzag = varint();
    return Instant.ofEpochMilli(zigzag >>> 1 ^ -(zigzag & 1));
  }

  /// Reads a nested message whose field 1 is an instant.
  public Instant nestedTime() {
    return message(inner -> {
      Instant time = Instant.EPOCH;
      while (inner.next()) {
        if (inner.field() == 1) {
          time = inner.time();
        } else {
          inner.skip();
        }
      }
      return time;
    });
  }

  /// Reads the values of a repeated field, which may be packed, and returns them appended to a copy
  /// of `before`.
  public List<Instant> times(List<Instant> before) {
    List<Instant> all = new ArrayList<>(before);
    if (type == VARINT) {
      all.add(time());
      return all;
    }
    return message(inner -> {
      while (inner.position < inner.end) {
        all.add(inner.signedTime());
      }
      inner.field = 0;
      return all;
    });
  }

  public Duration span() {
    return Duration.ofMillis(number());
  }

  public String text() {
    expect(LENGTH);
    int length = length();
    int start = take(length);
    for (int i = start; i < position; i++) {
      if (bytes[i] < 0) {
        return decoded(start, length);
      }
    }
    return new String(bytes, start, length, StandardCharsets.ISO_8859_1);
  }

  private String decoded(int start, int length) {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes, start, length))
          .toString();
    } catch (CharacterCodingException e) {
      throw new UnreadableMessageException("text that isn't UTF-8", e);
    }
  }

  public byte[] octets() {
    expect(LENGTH);
    int length = length();
    int start = take(length);
    return Arrays.copyOfRange(bytes, start, start + length);
  }

  /// Reads a nested message. `body` must consume all of its fields.
  public <T> T message(Function<ProtoReader, T> body) {
    expect(LENGTH);
    int length = length();
    int outer = end;
    int inner = take(length);
    end = position;
    position = inner;
    T value = body.apply(this);
    if (field != 0 || position != end) {
      throw new UnreadableMessageException("nested message not read to its end");
    }
    end = outer;
    return value;
  }

  private int length() {
    long length = varint();
    if (length < 0 || length > end - position) {
      throw new UnreadableMessageException(
          "expected " + length + " bytes, but only " + (end - position) + " remain");
    }
    return (int) length;
  }

  /// Skips `count` bytes and returns the offset of the first.
  private int take(int count) {
    if (count > end - position) {
      throw new UnreadableMessageException("message truncated in field " + field);
    }
    int start = position;
    position += count;
    return start;
  }

  private long varint() {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      byte next = bytes[take(1)];
      value |= (long) (next & 0x7F) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new UnreadableMessageException("varint longer than ten bytes");
  }

  private void expect(int expected) {
    if (type != expected) {
      throw new UnreadableMessageException(
          "field " + field + " has wire type " + type + ", not " + expected);
    }
  }
}
