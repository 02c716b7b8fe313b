package io.scheduleddb.server.command;

import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.process.CommandFailedException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads an audit log from newest to oldest and detects modifications.
final class AuditCheck {
  private static final Pattern LINE = Pattern.compile("(\\d{1,18}):([0-9a-f]{64})");

  /// The number of the line that an earlier check printed, or 0 if none was given.
  private final long known;

  private final String knownHash;
  private @Nullable AuditRecord newest;
  private @Nullable AuditRecord oldest;
  private long count;
  private boolean seen;

  /// @param known the last line's number and hash from an earlier check, or null
  AuditCheck(@Nullable String known) {
    Matcher line = LINE.matcher(known == null ? "0:" + "0".repeat(64) : known);
    if (!line.matches()) {
      throw new InvalidSettingException(
          "--known: \"%s\" must be a number, a colon and a hash, as printed by this command"
              .formatted(known));
    }
    this.known = Long.parseLong(line.group(1));
    this.knownHash = line.group(2);
  }

  /// Checks the next lines, newest first.
  ///
  /// @throws CommandFailedException if a line breaks the hash chain
  void read(List<AuditRecord> lines) {
    for (AuditRecord line : lines) {
      AuditRecord next = oldest;
      if (next == null) {
        newest = line;
      } else if (next.number() != line.number() + 1 || !next.follows(line.hash())) {
        throw changed("line " + next.number() + " doesn't follow line " + line.number());
      }
      if (line.number() == known) {
        seen = true;
        if (!line.hash().equals(knownHash)) {
          throw changed("line " + line.number() + " now has the hash " + line.hash());
        }
      }
      oldest = line;
      count++;
    }
  }

  private static CommandFailedException changed(String how) {
    return new CommandFailedException(
        CommandFailedException.BAD_DATA, "the audit log was changed: " + how);
  }

  /// Returns the report, after all lines have been read.
  ///
  /// @throws CommandFailedException if a line is missing or modified
  String result() {
    if (known > (newest == null ? 0 : newest.number())) {
      throw changed("line " + known + " is missing");
    }
    if (newest == null || oldest == null) {
      return "The audit log is empty.\n";
    }
    if (oldest.number() == 1 && !oldest.follows("")) {
      throw changed("line 1 doesn't match its hash");
    }
    String noted =
        known == 0
            ? ""
            : seen
                ? "Line " + known + " is unchanged.\n"
                : "Line " + known + " is no longer retained and can't be compared.\n";
    return "%d lines, from %d to %d: the hash chain is intact.\n%sTo compare later: --known %d:%s\n"
        .formatted(count, oldest.number(), newest.number(), noted, newest.number(), newest.hash());
  }
}
