package io.scheduleddb.consensus.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.consensus.Commands;
import io.scheduleddb.consensus.LogSamples;
import io.scheduleddb.consensus.LogSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.DynamicMessage;
import org.apache.ratis.thirdparty.com.google.protobuf.TextFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EntryCodecTest {
  private static final Path GOLDEN = EntryFilesGenerator.DIRECTORY;

  /// Existing files must never change, or existing logs would become unreadable.
  @Test
  void writesAndReadsTheGoldenFiles() throws IOException {
    for (Map.Entry<String, Command> sample : LogSamples.all().entrySet()) {
      byte[] written = write(LogSamples.TIME, List.of(sample.getValue()));
      Path file = GOLDEN.resolve(sample.getKey() + ".hex");
      assertTrue(Files.exists(file), file + " is missing; run scripts/generate");
      byte[] golden = HexFormat.of().parseHex(Files.readString(file).strip());
      assertArrayEquals(golden, written, sample.getKey());
      assertEquals(sample.getValue(), onlyCommand(golden), sample.getKey());
    }
  }

  @Test
  void everyKindOfCommandHasAGoldenFile() {
    Set<Class<?>> sampled =
        LogSamples.all().values().stream().map(Command::getClass).collect(Collectors.toSet());
    assertEquals(kinds(Command.class).collect(Collectors.toSet()), sampled);
  }

  @Test
  void readsWhatProtobufWroteFromText() throws IOException {
    for (Map.Entry<String, Command> sample : LogSamples.all().entrySet()) {
      DynamicMessage.Builder message = DynamicMessage.newBuilder(LogSchema.entry());
      TextFormat.merge(Files.readString(GOLDEN.resolve(sample.getKey() + ".txtpb")), message);
      byte[] bytes = message.build().toByteArray();
      assertEquals(sample.getValue(), onlyCommand(bytes), sample.getKey());
      assertArrayEquals(bytes, write(LogSamples.TIME, List.of(sample.getValue())), sample.getKey());
    }
  }

  @Test
  @Tag("extended")
  void protobufReadsRandomEntriesWithoutUnknownFields() throws IOException {
    long seed = System.nanoTime();
    Commands commands = new Commands(new Random(seed));
    for (int i = 0; i < 2_000; i++) {
      List<Command> some = commands.some();
      Instant time = commands.time();
      byte[] bytes = write(time, some);
      DynamicMessage message = DynamicMessage.parseFrom(LogSchema.entry(), bytes);
      assertArrayEquals(bytes, message.toByteArray(), "seed " + seed);
      assertEquals(
          new EntryCodec.Content(time, some, 0, List.of(), 1),
          EntryCodec.read(ByteString.copyFrom(bytes)),
          "seed " + seed);
      assertTrue(message.getUnknownFields().asMap().isEmpty());
    }
  }

  @Test
  void recordsTheTermTheOriginsAndTheCommitIndex() throws IOException {
    List<Command> commands = List.copyOf(LogSamples.all().values()).subList(0, 5);
    List<RequestOrigin> origins = List.of(new RequestOrigin(7, 1, 2), new RequestOrigin(-9, 40, 3));
    ProtoWriter out = EntryCodec.begin(LogSamples.TIME, 2);
    commands.forEach(command -> EntryCodec.append(out, command));
    EntryCodec.end(out, 12, origins, 345);
    DynamicMessage message = DynamicMessage.parseFrom(LogSchema.entry(), out.toBytes());
    assertArrayEquals(out.toBytes(), message.toByteArray());
    assertTrue(message.getUnknownFields().asMap().isEmpty());
    EntryCodec.Content content = new EntryCodec.Content(LogSamples.TIME, commands, 12, origins, 2);
    assertEquals(content, read(out.toBytes()));
    assertEquals(345, EntryCodec.committed(ByteString.copyFrom(out.toBytes())));
    assertEquals(content, content.in(12));
    assertEquals(List.of(), content.in(13).commands());
  }

  @Test
  void refusesRequestsThatDoNotFitTheCommands() {
    ProtoWriter out = EntryCodec.begin(LogSamples.TIME, 2);
    EntryCodec.append(out, List.copyOf(LogSamples.all().values()).getFirst());
    EntryCodec.end(out, 12, List.of(new RequestOrigin(7, 1, 2)), 3);
    assertThrows(UnreadableMessageException.class, () -> read(out.toBytes()));
  }

  @Test
  void skipsFieldsOfANewerVersion() {
    ProtoWriter out = EntryCodec.begin(LogSamples.TIME, 1);
    out.message(
        3,
        "job",
        (command, id) -> {
          command.message(
              3,
              id,
              (delete, text) -> {
                delete.text(1, text);
                delete.number(900, 5);
                delete.decimal(901, 2.5);
                delete.text(902, "new");
              });
          command.text(903, "new");
        });
    out.text(904, "new");
    assertEquals(
        new JobCommand.DeleteJob(new io.scheduleddb.api.job.JobId("job")),
        onlyCommand(out.toBytes()));
  }

  @Test
  void refusesACommandItDoesNotKnow() {
    ProtoWriter out = EntryCodec.begin(LogSamples.TIME, 1);
    out.message(3, "", (command, none) -> command.message(99, none, (o, n) -> {}));
    UnreadableMessageException e =
        assertThrows(UnreadableMessageException.class, () -> onlyCommand(out.toBytes()));
    assertTrue(String.valueOf(e.getMessage()).contains("99"), e.getMessage());
  }

  @Test
  void refusesANewerFormatAndAMissingOne() {
    ProtoWriter newer = new ProtoWriter();
    newer.number(1, LogFormat.NEWEST + 1);
    assertThrows(UnreadableMessageException.class, () -> read(newer.toBytes()));
    assertThrows(UnreadableMessageException.class, () -> read(new byte[0]));
  }

  @Test
  @Tag("extended")
  void rejectsATruncatedEntry() {
    for (byte[] bytes : sampleEntries()) {
      for (int length = 10; length < bytes.length; length++) {
        byte[] cut = Arrays.copyOf(bytes, length);
        try {
          assertTrue(read(cut).commands().size() < 2, "cut at " + length);
        } catch (UnreadableMessageException expected) {
          // A prefix that ends between two commands is a valid entry.
        }
      }
    }
  }

  /// Returns an entry for each sample command, which contains that command twice.
  private static List<byte[]> sampleEntries() {
    return LogSamples.all().values().stream()
        .map(command -> write(LogSamples.TIME, List.of(command, command)))
        .toList();
  }

  @Test
  @Tag("extended")
  void arbitraryBytesAreDecodedOrRejected() {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    List<byte[]> entries = sampleEntries();
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = entries.get(i % entries.size()).clone();
      for (int flips = random.nextInt(4); flips >= 0; flips--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      try {
        read(bytes);
      } catch (UnreadableMessageException expected) {
        // Rejection is acceptable.
      } catch (RuntimeException e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  @Test
  void rejectsValuesThatWouldNotRoundTrip() {
    Instant micros = LogSamples.TIME.plusNanos(1_000);
    assertThrows(IllegalStateException.class, () -> write(micros, List.of()));
    assertThrows(
        IllegalArgumentException.class,
        () -> write(LogSamples.TIME, List.of(new SlotCommand.GrantSlot(1, 1, List.of("\uD83D")))));
  }

  private static Stream<Class<?>> kinds(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(EntryCodecTest::kinds)
        : Stream.of(type);
  }

  private static byte[] write(Instant time, List<Command> commands) {
    ProtoWriter out = EntryCodec.begin(time, 1);
    commands.forEach(command -> EntryCodec.append(out, command));
    return out.toBytes();
  }

  private static EntryCodec.Content read(byte[] bytes) {
    return EntryCodec.read(ByteString.copyFrom(bytes));
  }

  private static Command onlyCommand(byte[] bytes) {
    return read(bytes).commands().getFirst();
  }
}
