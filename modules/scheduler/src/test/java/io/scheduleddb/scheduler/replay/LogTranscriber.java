package io.scheduleddb.scheduler.replay;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Adds the replies and state changes to captured logs. It runs with the code of a release.
public final class LogTranscriber {
  private LogTranscriber() {}

  /// Takes the input file, the output file and a directory for databases.
  public static void main(String[] arguments) throws IOException {
    Path directory = Files.createDirectories(Path.of(arguments[2]));
    List<RecordedLog> logs = new ArrayList<>();
    for (RecordedLog log : LogFiles.read(Path.of(arguments[0]))) {
      try {
        logs.add(transcribe(log, Replica.onSqlite(log, directory), 1));
      } catch (RuntimeException e) {
        System.out.println("Skipped " + log.name() + ", on which the release fails: " + e);
      }
    }
    LogFiles.write(Path.of(arguments[1]), logs);
  }

  /// Applies a log and closes the replica. The changes of each batch go into its last step.
  static RecordedLog transcribe(RecordedLog log, Replica replica, int batchSize) {
    List<RecordedLog.Step> steps = new ArrayList<>();
    Map<String, String> before = Map.of();
    try (replica) {
      for (List<RecordedLog.Step> batch : log.batches(batchSize)) {
        List<List<String>> replies = replica.apply(batch);
        Map<String, String> after = replica.rows(batch.getLast());
        for (int i = 0; i < batch.size(); i++) {
          boolean last = i == batch.size() - 1;
          steps.add(batch.get(i).with(replies.get(i), last ? changes(before, after) : Map.of()));
        }
        before = after;
      }
    }
    return log.with(steps);
  }

  private static Map<String, String> changes(
      Map<String, String> before, Map<String, String> after) {
    Map<String, String> changes = new HashMap<>(after);
    before.keySet().forEach(key -> changes.putIfAbsent(key, ""));
    before.forEach(changes::remove);
    return new TreeMap<>(changes);
  }
}
