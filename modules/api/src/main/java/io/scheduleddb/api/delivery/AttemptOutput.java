package io.scheduleddb.api.delivery;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Utf8Text;
import org.jspecify.annotations.Nullable;

/// What the holder of a lease has reported beyond the excerpt and the error of its [Attempt]. It is
/// stored in [ExecutionNote]s, so an attempt without any costs nothing.
///
/// @param log the last lines of the handler's log or of a command's output
/// @param result the JSON text of a result that doesn't fit into the excerpt, or [#TRUNCATED]
public record AttemptOutput(
    @Nullable String log, @Nullable String stackTrace, @Nullable String result) {
  public static final AttemptOutput NONE = new AttemptOutput(null, null, null);

  /// The limit for the log and the stack trace together.
  public static final int MAX_TEXT_BYTES = 16 << 10;

  /// The same for a success, and for any attempt while storage is short.
  public static final int SHORT_TEXT_BYTES = 1 << 10;

  public static final int MAX_RESULT_BYTES = 64 << 10;

  /// An execution keeps the output of its first attempt, and of this many of its latest.
  public static final int MAX_ATTEMPTS = 10;

  /// Stands for a result that wasn't kept. It is a storage format, and isn't valid JSON.
  public static final String TRUNCATED = "\uffff truncated";

  /// Like [#TRUNCATED], for a result that wasn't copied to a dependent job or a parent.
  public static final String OMITTED = "\uffff omitted";

  /// Returns a copy whose log and stack trace fit into `bytes`. Either may use what the other
  /// leaves of its half.
  public AttemptOutput limitedTo(int bytes) {
    String trace =
        stackTrace == null
            ? null
            : Utf8Text.ends(stackTrace, Math.max(bytes / 2, bytes - Utf8Text.size(log)));
    return new AttemptOutput(
        log == null ? null : Utf8Text.lastLines(log, bytes - Utf8Text.size(trace)), trace, result);
  }

  /// Returns the size of all parts, in bytes.
  public int size() {
    return Utf8Text.size(log) + Utf8Text.size(stackTrace) + Utf8Text.size(result);
  }

  /// Writes the member `result`, or the flag that indicates why it is missing. Writes nothing for
  /// null.
  public static void writeResult(@Nullable String result, JsonBuffer out) {
    switch (result) {
      case null -> {}
      case TRUNCATED -> out.name("result_truncated").bool(true);
      case OMITTED -> out.name("result_omitted").bool(true);
      default -> out.name("result").raw(result);
    }
  }
}
