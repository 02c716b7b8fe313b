package io.scheduleddb.api.delivery;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.TraceContext;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Function;

/// Converts between the value of an [ExecutionNote] and its text, which is a storage format.
public record NoteType<T>(Function<T, String> encoder, Function<String, T> decoder) {
  static final NoteType<String> TEXT = new NoteType<>(text -> text, text -> text);
  static final NoteType<Integer> INTEGER = new NoteType<>(String::valueOf, Integer::valueOf);
  static final NoteType<Long> LONG = new NoteType<>(String::valueOf, Long::valueOf);
  static final NoteType<Instant> INSTANT = new NoteType<>(Instant::toString, Instant::parse);

  /// True or absent.
  static final NoteType<Boolean> FLAG =
      new NoteType<>(
          isSet -> {
            Invariant.check(isSet, "a flag is cleared by removing its note", isSet);
            return "";
          },
          _ -> true);

  static final NoteType<TraceContext> TRACE =
      new NoteType<>(
          TraceContext::traceparent, text -> Objects.requireNonNull(TraceContext.parse(text)));

  static final NoteType<PausedCall> PAUSED_CALL =
      new NoteType<>(
          call -> call == PausedCall.LISTED ? "listed" : "",
          text -> text.isEmpty() ? PausedCall.UNLISTED : PausedCall.LISTED);

  static final NoteType<LackingRoom> LACKING_ROOM =
      new NoteType<>(
          room -> room == LackingRoom.DISK ? "disk" : "max_bytes",
          text -> text.equals("disk") ? LackingRoom.DISK : LackingRoom.MAX_BYTES);

  static final NoteType<LogSoFar> LOG_SO_FAR =
      new NoteType<>(
          log -> log.attempt() + ":" + log.text(),
          text -> {
            String[] parts = text.split(":", 2);
            return new LogSoFar(Integer.parseInt(parts[0]), parts[1]);
          });

  static final NoteType<Borrower> BORROWER =
      new NoteType<>(
          borrower -> borrower.job() + "@" + borrower.due(),
          text -> {
            String[] parts = text.split("@", 2);
            return new Borrower(Long.parseLong(parts[0]), Instant.parse(parts[1]));
          });

  static final NoteType<RepeatedPolls> REPEATED_POLLS =
      new NoteType<>(
          polls -> polls.fence() + ":" + polls.count(),
          text -> {
            String[] parts = text.split(":", 2);
            return new RepeatedPolls(Long.parseLong(parts[0]), Integer.parseInt(parts[1]));
          });

  /// How many responses beyond one may have delivered the lease with this fence.
  public record RepeatedPolls(long fence, int count) {}

  /// A call that may have been in flight when its job was paused.
  public enum PausedCall {
    /// It may have been a call of the leader at that time.
    LISTED,
    UNLISTED
  }

  /// The limit that has refused a step.
  public enum LackingRoom {
    DISK,
    MAX_BYTES
  }

  /// What an attempt has logged before its suspension.
  public record LogSoFar(int attempt, String text) {}

  /// An execution that has the concurrency key of an ancestor.
  public record Borrower(long job, Instant due) {}
}
