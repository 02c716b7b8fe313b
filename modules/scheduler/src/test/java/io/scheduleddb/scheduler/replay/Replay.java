package io.scheduleddb.scheduler.replay;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Applies a recorded log and compares the results with the recorded ones.
public final class Replay {
  /// The usual number of entries per transaction. Several entries share a transaction on a busy
  /// node too, and reading the state costs more than applying an entry.
  public static final int BATCH = 8;

  private static final int MAX_REPORTED_ROWS = 10;

  private Replay() {}

  /// Describes the first mismatch, or returns null if there is none. Compares every reply, and the
  /// whole state after each transaction of `batchSize` entries.
  public static @Nullable String mismatch(
      RecordedLog log, Function<RecordedLog, Replica> replicas, int batchSize) {
    Map<String, String> expected = new HashMap<>();
    try (Replica replica = replicas.apply(log)) {
      for (List<RecordedLog.Step> batch : log.batches(batchSize)) {
        for (RecordedLog.Step step : batch) {
          step.changes()
              .forEach((key, row) -> expected.compute(key, (_, _) -> row.isEmpty() ? null : row));
        }
        List<String> differences = new ArrayList<>();
        try {
          compareReplies(batch, replica.apply(batch), differences);
          compareRows(expected, replica.rows(batch.getLast()), differences);
        } catch (RuntimeException | AssertionError e) {
          throw new AssertionError(log.name() + " failed at " + batch.getFirst(), e);
        }
        if (!differences.isEmpty()) {
          return describe(log, batch) + String.join("\n", differences);
        }
      }
    }
    return null;
  }

  private static void compareReplies(
      List<RecordedLog.Step> batch, List<List<String>> replies, List<String> differences) {
    for (int i = 0; i < batch.size(); i++) {
      List<String> expected = batch.get(i).replies();
      for (int command = 0; command < expected.size(); command++) {
        String actual = replies.get(i).get(command);
        if (!actual.equals(expected.get(command))) {
          differences.add(difference("reply " + (command + 1), expected.get(command), actual));
        }
      }
    }
  }

  private static void compareRows(
      Map<String, String> expected, Map<String, String> actual, List<String> differences) {
    if (!expected.equals(actual)) {
      Stream.concat(expected.keySet().stream(), actual.keySet().stream())
          .filter(key -> !Objects.equals(expected.get(key), actual.get(key)))
          .sorted()
          .distinct()
          .limit(MAX_REPORTED_ROWS)
          .map(key ->
              difference(
                  key, expected.getOrDefault(key, "no row"), actual.getOrDefault(key, "no row")))
          .forEach(differences::add);
    }
  }

  private static String difference(String subject, String expected, String actual) {
    List<String> missing = fieldsOnlyIn(expected, actual);
    List<String> extra = fieldsOnlyIn(actual, expected);
    boolean reordered = missing.isEmpty() && extra.isEmpty();
    return "  %s: recorded %s, replayed %s"
        .formatted(subject, reordered ? expected : missing, reordered ? actual : extra);
  }

  private static List<String> fieldsOnlyIn(String row, String other) {
    List<String> fields = new ArrayList<>(List.of(row.split("\t", -1)));
    List.of(other.split("\t", -1)).forEach(fields::remove);
    return fields;
  }

  private static String describe(RecordedLog log, List<RecordedLog.Step> batch) {
    StringBuilder text = new StringBuilder(log.name() + " differs after\n");
    for (RecordedLog.Step step : batch) {
      text.append(
          "entry %d (format %d, %s)\n"
              .formatted(step.position().index(), step.format(), step.time()));
      step.entry().commands().forEach(command -> text.append("  ").append(command).append('\n'));
    }
    return text.append("in\n").toString();
  }
}
