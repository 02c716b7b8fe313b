package io.scheduleddb.server.command;

import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.server.config.InvalidSettingException;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The value that the operator stores outside the cluster after a check, and passes to the next
/// check as `--known`. It includes timestamps, which show whether a missing record was old enough
/// to be purged. The log's own timestamps can't show that, because anyone who can rewrite the log
/// can change them too.
///
/// @param number the number of the newest record
/// @param hash the hash of the newest record
/// @param times null in the short form `NUMBER:HASH`
record AuditCheckpoint(long number, String hash, @Nullable Times times) {
  private static final Pattern TEXT =
      Pattern.compile("(\\d{1,18}):([0-9a-f]{64})(?:@(\\d{1,12}),(\\d{1,18})@(\\d{1,12}))?");

  /// When the newest and the oldest record were written, in whole seconds.
  record Times(Instant newestAt, long oldest, Instant oldestAt) {}

  static AuditCheckpoint of(AuditRecord newest, AuditRecord oldest) {
    return new AuditCheckpoint(
        newest.number(), newest.hash(), new Times(newest.at(), oldest.number(), oldest.at()));
  }

  /// @throws InvalidSettingException if `text` isn't a checkpoint
  static AuditCheckpoint parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      throw new InvalidSettingException(
          "--known: \"%s\" must be the value that this command printed, or a number, a colon and a hash"
              .formatted(text));
    }
    Times times =
        parts.group(3) == null
            ? null
            : new Times(
                instant(parts.group(3)), Long.parseLong(parts.group(4)), instant(parts.group(5)));
    return new AuditCheckpoint(Long.parseLong(parts.group(1)), parts.group(2), times);
  }

  private static Instant instant(String seconds) {
    return Instant.ofEpochSecond(Long.parseLong(seconds));
  }

  /// Returns the form that [#parse] reads.
  String text() {
    return times == null
        ? number + ":" + hash
        : "%d:%s@%d,%d@%d"
            .formatted(
                number,
                hash,
                times.newestAt().getEpochSecond(),
                times.oldest(),
                times.oldestAt().getEpochSecond());
  }
}
