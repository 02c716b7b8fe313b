package io.scheduleddb.scheduler.replay;

import io.scheduleddb.api.log.LogPosition;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// Reads and writes recorded logs as gzipped text, with one tab-separated item per line:
///
/// ```text
/// log      NAME  SLOT_GAP_MILLIS
/// entry    FORMAT  TERM  INDEX  EPOCH_MILLIS
/// command  HEX
/// reply    KIND  FIELD...
/// row      KEY  FIELD...
/// ```
public final class LogFiles {
  /// Has one directory per release. The path is relative to the module.
  public static final Path RELEASED = Path.of("src/test/released-logs");

  private LogFiles() {}

  /// Lists the log files in a directory and its subdirectories.
  public static List<Path> list(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.toString().endsWith(".gz")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static List<RecordedLog> readAll(Path directory) {
    return list(directory).stream().flatMap(file -> read(file).stream()).toList();
  }

  public static List<RecordedLog> read(Path file) {
    List<RecordedLog> logs = new ArrayList<>();
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .forEach(line -> parse(line, logs));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return logs;
  }

  private static void parse(String line, List<RecordedLog> logs) {
    String[] item = line.split("\t", 2);
    String[] pair = item[1].split("\t", 2);
    switch (item[0]) {
      case "log" ->
          logs.add(
              new RecordedLog(
                  pair[0], Duration.ofMillis(Long.parseLong(pair[1])), new ArrayList<>()));
      case "entry" -> logs.getLast().steps().add(parseEntry(item[1]));
      case "command" -> logs.getLast().steps().getLast().commands().add(item[1]);
      case "reply" -> logs.getLast().steps().getLast().replies().add(item[1]);
      case "row" -> logs.getLast().steps().getLast().changes().put(pair[0], pair[1]);
      default -> throw new IllegalArgumentException("unknown item in a recorded log: " + line);
    }
  }

  private static RecordedLog.Step parseEntry(String text) {
    long[] values = Stream.of(text.split("\t", -1)).mapToLong(Long::parseLong).toArray();
    return new RecordedLog.Step(
        new LogPosition(values[1], values[2]),
        Instant.ofEpochMilli(values[3]),
        (int) values[0],
        new ArrayList<>(),
        new ArrayList<>(),
        new TreeMap<>());
  }

  public static void write(Path file, List<RecordedLog> logs) throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      for (RecordedLog log : logs) {
        out.write(text(log).getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  private static String text(RecordedLog log) {
    StringBuilder text = new StringBuilder(line("log", log.name(), log.slotGap().toMillis()));
    for (RecordedLog.Step step : log.steps()) {
      LogPosition position = step.position();
      text.append(
          line(
              "entry",
              step.format(),
              position.term(),
              position.index(),
              step.time().toEpochMilli()));
      step.commands().forEach(command -> text.append(line("command", command)));
      step.replies().forEach(reply -> text.append(line("reply", reply)));
      step.changes().forEach((key, row) -> text.append(line("row", key, row)));
    }
    return text.toString();
  }

  private static String line(Object... values) {
    return Stream.of(values).map(String::valueOf).collect(Collectors.joining("\t", "", "\n"));
  }
}
