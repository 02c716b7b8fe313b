package io.scheduleddb.api.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.Arrays;

/// Reads a response body, whose length follows from the headers (RFC 9112 §6.3).
public final class ResponseBody {
  private static final long TO_THE_END = -1;
  private static final long UNREADABLE = -2;

  /// The maximum length of a chunk header or trailer line, in bytes.
  private static final int MAX_LINE_BYTES = 4096;

  private final ResponseReader reader;
  private final boolean chunked;

  /// The bytes left in the body or chunk; [#TO_THE_END] if the body ends when the connection
  /// closes, or [#UNREADABLE] if its length is invalid.
  private long left;

  private boolean complete;
  private boolean begun;

  private ResponseBody(ResponseReader reader, boolean chunked, long left) {
    this.reader = reader;
    this.chunked = chunked;
    this.left = left;
    this.complete = !chunked && (left == 0 || left == UNREADABLE);
  }

  /// Returns the body that follows `head`. It is empty if the response cannot have a body, or if
  /// its length is invalid.
  public static ResponseBody of(ResponseHead head, String method, ResponseReader reader) {
    int status = head.status();
    if (method.equals("HEAD") || status == 304) {
      return new ResponseBody(reader, false, 0);
    }
    String coding = head.coding() == null || head.coding().equals("identity") ? "" : head.coding();
    long length = head.length() == null ? TO_THE_END : length(head.length());
    if (status < 200 || status == 204 || status == 205) {
      // Some receivers send a body anyway.
      boolean none = coding.isEmpty() && (length == 0 || length == TO_THE_END);
      return new ResponseBody(reader, false, none ? 0 : UNREADABLE);
    }
    if (coding.isEmpty()) {
      return new ResponseBody(reader, false, length);
    }
    boolean chunked = coding.endsWith("chunked");
    return new ResponseBody(reader, chunked, chunked ? 0 : TO_THE_END);
  }

  /// Parses `Content-Length`, which may repeat the same value.
  private static long length(String header) {
    String length = header;
    if (header.indexOf(',') >= 0) {
      String[] lengths = header.split("\\s*,\\s*", -1);
      length = Arrays.stream(lengths).allMatch(lengths[0]::equals) ? lengths[0] : "";
    }
    boolean number = !length.isEmpty() && length.length() <= 18;
    for (int i = 0; number && i < length.length(); i++) {
      number = length.charAt(i) >= '0' && length.charAt(i) <= '9';
    }
    return number ? Long.parseLong(length) : UNREADABLE;
  }

  /// Returns whether the whole body was read, so that another response can follow.
  public boolean isComplete() {
    return complete && left == 0;
  }

  /// Returns whether the body has no declared length, and so ends only when the connection closes.
  public boolean isEndless() {
    return left == TO_THE_END;
  }

  /// Reads at least one byte, or returns -1 at the end of the body.
  ///
  /// @throws EOFException if the connection ends first
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (chunked && left == 0 && !complete) {
      nextChunk();
    }
    if (complete) {
      return -1;
    }
    int wanted = left == TO_THE_END ? length : (int) Math.min(length, left);
    int read = reader.read(bytes, offset, wanted);
    if (left == TO_THE_END) {
      complete = read < 0;
      return read;
    }
    if (read < 0) {
      throw new EOFException();
    }
    left -= read;
    complete = left == 0 && !chunked;
    return read;
  }

  /// Reads the whole body.
  ///
  /// @throws ProtocolException if it has more than `limit` bytes, or its length is invalid
  public byte[] readAll(int limit) throws IOException {
    if (left == UNREADABLE) {
      throw new ProtocolException("the response has an invalid length");
    }
    byte[] bytes = new byte[Math.clamp(left, 0, limit)];
    int length = 0;
    while (!complete && length <= limit) {
      if (length == bytes.length) {
        bytes = Arrays.copyOf(bytes, Math.clamp(2L * length + MAX_LINE_BYTES, 0, limit + 1));
      }
      length += Math.max(0, read(bytes, length, bytes.length - length));
    }
    if (length > limit) {
      throw new ProtocolException("the body has more than " + limit + " bytes");
    }
    return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
  }

  private void nextChunk() throws IOException {
    if (begun && !reader.line(MAX_LINE_BYTES).isEmpty()) {
      throw new ProtocolException("the response has a malformed chunk");
    }
    begun = true;
    String size = reader.line(MAX_LINE_BYTES).split(";", 2)[0].strip();
    if (!size.matches("[0-9a-fA-F]{1,15}")) {
      throw new ProtocolException("the response has a malformed chunk");
    }
    left = Long.parseLong(size, 16);
    if (left == 0) {
      skipTrailers();
      complete = true;
    }
  }

  private void skipTrailers() throws IOException {
    for (int lines = 0; !reader.line(MAX_LINE_BYTES).isEmpty(); lines++) {
      if (lines > 64) {
        throw new ProtocolException("the response has too many trailers");
      }
    }
  }
}
