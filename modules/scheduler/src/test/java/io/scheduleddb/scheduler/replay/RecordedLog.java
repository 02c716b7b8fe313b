package io.scheduleddb.scheduler.replay;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CommandCodec;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/// A command log that starts with an empty store, and the results of applying it.
///
/// @param name the test or seed that produced the commands
public record RecordedLog(String name, Duration slotGap, List<Step> steps) {
  /// A log entry and its results.
  ///
  /// @param commands the commands in the log's encoding, as hexadecimal digits
  /// @param changes the rows that the entry changed, by key; a removed row is empty
  public record Step(
      LogPosition position,
      Instant time,
      int format,
      List<String> commands,
      List<String> replies,
      Map<String, String> changes) {
    /// Returns a step that has no results yet.
    public static Step of(LogEntry entry) {
      List<String> commands = entry.commands().stream().map(Step::encode).toList();
      return new Step(
          entry.position(), entry.time(), entry.format(), commands, List.of(), Map.of());
    }

    public LogEntry entry() {
      return new LogEntry(position, time, commands.stream().map(Step::decode).toList(), format);
    }

    public Step with(List<String> newReplies, Map<String, String> newChanges) {
      return new Step(position, time, format, commands, newReplies, newChanges);
    }

    private static String encode(Command command) {
      ProtoWriter out = new ProtoWriter();
      CommandCodec.write(out, command);
      return HexFormat.of().formatHex(out.toBytes());
    }

    private static Command decode(String hex) {
      return CommandCodec.read(new ProtoReader(HexFormat.of().parseHex(hex)));
    }
  }

  public RecordedLog with(List<Step> newSteps) {
    return new RecordedLog(name, slotGap, newSteps);
  }

  /// Splits the steps into consecutive batches of at most `size`.
  public List<List<Step>> batches(int size) {
    return steps.stream().gather(Gatherers.windowFixed(size)).toList();
  }

  @Override
  public String toString() {
    return name;
  }
}
