package io.scheduleddb.web.body;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.Sha256;
import io.scheduleddb.web.json.Fingerprint;
import io.scheduleddb.web.json.JsonElements;
import io.scheduleddb.web.json.JsonInput;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;

/// The unparsed jobs of a batch: the elements of a JSON array, or the non-blank lines of
/// newline-delimited JSON. The limit of [#MAX_JOBS] is checked before any job is parsed.
public final class BatchBody {
  static final int MAX_JOBS = 10_000;

  private final ByteBuffer bytes;
  private final int maxJobBytes;
  private int[] bounds = new int[64];
  private int count;

  private BatchBody(ByteBuffer bytes, int maxJobBytes) {
    this.bytes = bytes;
    this.maxJobBytes = maxJobBytes;
  }

  /// @param lines whether the content type is newline-delimited JSON
  /// @param maxJobBytes the maximum size of one job
  static BatchBody of(ByteBuffer bytes, boolean lines, int maxJobBytes) {
    BatchBody body = new BatchBody(bytes, maxJobBytes);
    if (lines && !body.isArray()) {
      body.findLines();
    } else {
      JsonElements.find(bytes, body::add);
    }
    if (body.count == 0) {
      throw new ProblemException(Problem.field("", "the batch contains no jobs"));
    }
    return body;
  }

  /// Detects an array that was sent with the wrong content type, as happens when a file is
  /// converted from one format to the other. This is unambiguous, because no job starts with `[`.
  private boolean isArray() {
    int first = 0;
    while (first < bytes.limit() && " \t\r\n".indexOf(bytes.get(first)) >= 0) {
      first++;
    }
    return first < bytes.limit() && bytes.get(first) == '[';
  }

  private void findLines() {
    for (int from = 0; from < bytes.limit(); ) {
      int to = from;
      boolean blank = true;
      while (to < bytes.limit() && bytes.get(to) != '\n') {
        blank &= " \t\r".indexOf(bytes.get(to++)) >= 0;
      }
      if (!blank) {
        add(from, to);
      }
      from = to + 1;
    }
  }

  private void add(int from, int to) {
    if (count == MAX_JOBS) {
      throw new ProblemException(
          Problem.Kind.TOO_LARGE, "the batch exceeds the limit of " + MAX_JOBS + " jobs");
    }
    if (bounds.length == 2 * count) {
      bounds = Arrays.copyOf(bounds, 4 * count);
    }
    bounds[2 * count] = from;
    bounds[2 * count + 1] = to;
    count++;
  }

  public int count() {
    return count;
  }

  public int length(int index) {
    return bounds[2 * index + 1] - bounds[2 * index];
  }

  /// Returns a job's JSON text. Throws if it is too large or isn't valid UTF-8.
  public String text(int index) {
    if (length(index) > maxJobBytes) {
      throw new ProblemException(
          Problem.Kind.TOO_LARGE, "the job is larger than the limit of " + maxJobBytes + " bytes");
    }
    byte[] job = new byte[length(index)];
    bytes.get(bounds[2 * index], job);
    return JsonInput.decoded(job);
  }

  /// Returns a digest that identifies a repeated batch. Like a single job's fingerprint, it ignores
  /// whitespace and field order. Jobs that can't be parsed are hashed as raw bytes.
  ///
  /// @param atomic whether the batch is atomic; the same jobs have a different fingerprint in each
  ///   mode
  public String fingerprint(boolean atomic) {
    MessageDigest digest = Sha256.newDigest();
    digest.update((byte) (atomic ? 'a' : 'e'));
    for (int i = 0; i < count; i++) {
      digest.update(fingerprint(i).getBytes(StandardCharsets.US_ASCII));
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  private String fingerprint(int index) {
    try {
      return Fingerprint.of(text(index));
    } catch (ProblemException unreadable) {
      MessageDigest digest = Sha256.newDigest();
      digest.update(bytes.slice(bounds[2 * index], length(index)));
      return HexFormat.of().formatHex(digest.digest());
    }
  }
}
