package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CommandCodec;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.LogFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.com.google.protobuf.Descriptors.EnumValueDescriptor;
import org.apache.ratis.thirdparty.com.google.protobuf.Descriptors.FieldDescriptor;
import org.apache.ratis.thirdparty.com.google.protobuf.DynamicMessage;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that every new field of `log.proto` has a `since` marker that agrees with [LogFormat].
class LogFormatTest {
  private static final Path SCHEMA = Path.of("src/main/proto/log.proto");
  private static final Path RELEASES = Path.of("../../scripts/lib/releases.txt");

  /// Every field and constant that existed when format 3 was closed. Never changes.
  private static final Path KNOWN = Path.of("src/test/resources/format-3.txt");

  private static final Pattern BLOCK = Pattern.compile("\\b(message|enum|oneof) (\\w+) \\{");

  /// Marks a field that older nodes can safely ignore.
  private static final String SKIPPED = "skipped by older nodes";

  private static final int NOT_NEEDED = -1;

  private static final Pattern FIELD = Pattern.compile("(\\w+) = \\d+;(?:.*// since (\\d+))?");

  /// Maps each field and constant of `log.proto` to the format that a command needs if it uses it,
  /// or to 0 if it has no marker.
  private static Map<String, Integer> needed() throws IOException {
    return schema(true);
  }

  /// Maps each field and constant to its `since` marker.
  private static Map<String, Integer> schema() throws IOException {
    return schema(false);
  }

  private static Map<String, Integer> schema(boolean needed) throws IOException {
    Map<String, Integer> since = new TreeMap<>();
    Deque<String> path = new ArrayDeque<>();
    for (String line : Files.readAllLines(SCHEMA)) {
      Matcher block = BLOCK.matcher(line);
      Matcher field = FIELD.matcher(line);
      if (block.find()) {
        path.addLast("oneof".equals(block.group(1)) ? "" : block.group(2) + ".");
      } else if (!path.isEmpty() && field.find()) {
        String marked = field.group(2);
        int format = marked == null ? 0 : Integer.parseInt(marked);
        boolean skipped = needed && line.contains(SKIPPED);
        since.put(String.join("", path) + field.group(1), skipped ? NOT_NEEDED : format);
      } else if (line.strip().startsWith("}")) {
        path.removeLast();
      }
    }
    return since;
  }

  @Test
  void noFieldIsRemovedOrNewerThanTheNewestFormat() throws IOException {
    Map<String, Integer> schema = schema();
    assertTrue(
        schema.keySet().containsAll(Files.readAllLines(KNOWN)),
        "a field is gone: list it as reserved");
    int newest = schema.values().stream().mapToInt(Integer::intValue).max().orElseThrow();
    assertTrue(newest <= LogFormat.NEWEST, "LogFormat.NEWEST is less than " + newest);
  }

  /// A line without a `since` marker counts as released.
  ///
  /// The recorded logs can't show an addition, because no release has written it. Update the
  /// expected numbers only when you add a release to the list.
  @Test
  void theReleasedFormatsGetNoNewFieldsOrFeatures() throws IOException {
    int released =
        Files.readAllLines(RELEASES).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .mapToInt(line -> Integer.parseInt(line.split("\\s+")[2]))
            .max()
            .orElseThrow();
    long fields = schema().values().stream().filter(since -> since <= released).count();
    long features = Stream.of(LogFeature.values()).filter(it -> it.isIn(released)).count();
    assertEquals(
        "format 22 has 652 fields and 68 features",
        "format %d has %d fields and %d features".formatted(released, fields, features),
        "an addition belongs in format " + (released + 1));
  }

  @Test
  @Tag("extended")
  void aCommandRequiresTheFormatOfItsEncodedFields() throws IOException {
    Map<String, Integer> schema = needed();
    for (Map.Entry<String, Command> sample : LogSamples.all().entrySet()) {
      assertEquals(
          written(sample.getValue(), schema), LogFormat.of(sample.getValue()), sample.getKey());
    }
    long seed = System.nanoTime();
    Commands commands = new Commands(new Random(seed));
    for (int i = 0; i < 2_000; i++) {
      for (Command command : commands.some()) {
        assertEquals(
            written(command, schema), LogFormat.of(command), "seed " + seed + ": " + command);
      }
    }
  }

  private static int written(Command command, Map<String, Integer> schema) throws IOException {
    ProtoWriter out = new ProtoWriter();
    CommandCodec.write(out, command);
    Message message =
        DynamicMessage.parseFrom(
            LogSchema.entry().getFile().findMessageTypeByName("Command"), out.toBytes());
    return since(message, schema);
  }

  private static int since(Message message, Map<String, Integer> schema) {
    int newest = LogFormat.OLDEST_WRITTEN;
    for (Map.Entry<FieldDescriptor, Object> each : message.getAllFields().entrySet()) {
      int format = schema.get(each.getKey().getFullName());
      if (format == NOT_NEEDED) {
        continue;
      }
      newest = Math.max(newest, format);
      Collection<?> values =
          each.getValue() instanceof Collection<?> several ? several : List.of(each.getValue());
      for (Object value : values) {
        newest =
            switch (value) {
              case Message inner -> Math.max(newest, since(inner, schema));
              case EnumValueDescriptor constant ->
                  Math.max(
                      newest,
                      schema.get(constant.getType().getFullName() + "." + constant.getName()));
              default -> newest;
            };
      }
    }
    return newest;
  }
}
