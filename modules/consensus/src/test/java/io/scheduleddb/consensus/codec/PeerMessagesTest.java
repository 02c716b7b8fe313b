package io.scheduleddb.consensus.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.consensus.LogSamples;
import io.scheduleddb.consensus.LogSchema;
import io.scheduleddb.consensus.address.PeerAddresses;
import io.scheduleddb.consensus.codec.PeerMessages.Content;
import io.scheduleddb.consensus.codec.PeerMessages.Item;
import io.scheduleddb.consensus.codec.PeerMessages.Propose;
import io.scheduleddb.consensus.codec.PeerMessages.Pulse;
import io.scheduleddb.consensus.codec.PeerMessages.PulseResponse;
import io.scheduleddb.consensus.codec.PeerMessages.Read;
import io.scheduleddb.consensus.codec.PeerMessages.Rejected;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.ratis.thirdparty.com.google.protobuf.DynamicMessage;
import org.junit.jupiter.api.Test;

class PeerMessagesTest {
  private static final PeerMessages.Formats FORMATS = new PeerMessages.Formats(5, 4);
  private static final String CLUSTER = "0198c0de-0000-7000-8000-000000000001";

  private static final Instant MINUTE = Instant.ofEpochSecond(60);

  private static byte[] write(Propose propose) {
    ProtoWriter out =
        PeerMessages.beginPropose(propose.cluster(), propose.term(), propose.process());
    propose
        .items()
        .forEach(each -> PeerMessages.append(out, each.number(), each.command(), each.deadline()));
    return PeerMessages.endPropose(out, propose.isDeferred(), propose.sender());
  }

  @Test
  void proposalsRoundTripAndMatchTheSchema() throws Exception {
    List<Item> items = new ArrayList<>();
    LogSamples.all()
        .values()
        .forEach(command -> items.add(new Item(items.size() + 7, command, items.size())));
    Propose propose = new Propose(CLUSTER, "n2~x", 12, -5, true, items);
    byte[] bytes = write(propose);
    assertFits("Propose", bytes);
    assertEquals(propose, PeerMessages.readPropose(bytes));
  }

  @Test
  void addressesRoundTripAndMatchTheSchema() throws Exception {
    List<PeerAddresses.Place> all =
        List.of(new PeerAddresses.Place("n1~a", "10.0.0.1"), PeerAddresses.Place.of("n2~a"));
    PeerAddresses places = new PeerAddresses(CLUSTER, all, "n1~a", "n2~b");
    assertFits("Places", places.write());
    assertEquals(places, PeerAddresses.read(places.write()));
    assertEquals(new PeerAddresses("", List.of()), PeerAddresses.read(new byte[0]));
  }

  @Test
  void distinguishesRetryableFromFinalRejections() throws Exception {
    List<Rejected> rejected =
        List.of(
            new Rejected(3, null, "this node doesn't lead"),
            new Rejected(4, Problem.of(Problem.Kind.CAPACITY, "full"), "full"));
    byte[] bytes = PeerMessages.write(rejected);
    assertFits("Proposed", bytes);
    assertEquals(rejected, PeerMessages.readProposed(bytes));
    assertEquals(List.of(), PeerMessages.readProposed(new byte[0]));
  }

  @Test
  void requestsAndResponsesRoundTripAndMatchTheSchema() throws Exception {
    Read read = new Read(CLUSTER, true, 5_000, "n2~x", 12);
    assertFits("Read", PeerMessages.write(read));
    assertEquals(read, PeerMessages.readRead(PeerMessages.write(read)));
    assertFits("ReadIndex", PeerMessages.write(4711));
    assertEquals(4711, PeerMessages.readIndex(PeerMessages.write(4711)));
    Pulse pulse =
        new Pulse(
            CLUSTER,
            3,
            "n1~a",
            "n1:8080",
            new Content(9, 2, "00ff", false),
            LogSamples.TIME,
            MINUTE,
            4711,
            FORMATS,
            99,
            new PeerMessages.Room(true, Set.of("n2~b", "n3~c"), Set.of("n3~c"), 7),
            Map.of("n1~a", MemberStatus.UP, "n3~c", MemberStatus.LOW_DISK));
    assertFits("Pulse", PeerMessages.write(pulse));
    assertEquals(pulse, PeerMessages.readPulse(PeerMessages.write(pulse)));
    for (String shortage : new String[] {null, "", "limit: 80 %"}) {
      Content content = new Content(9, 1, "00ff", false);
      PulseResponse response =
          new PulseResponse(
              "n2~b",
              3,
              LogSamples.TIME,
              shortage,
              content,
              4,
              shortage != null,
              shortage == null ? Headroom.UNUSED : new Headroom(9, 5),
              875,
              true,
              shortage == null ? 0 : 4711);
      assertFits("PulseResponse", PeerMessages.write(response));
      assertEquals(response, PeerMessages.readPulseResponse(PeerMessages.write(response)));
    }
  }

  /// The first version stops a replica whose digest differs, regardless of its schema.
  @Test
  void nodesOfTheFirstVersionExchangeNoDigest() {
    Content content = new Content(9, 2, "00ff", false);
    Pulse pulse =
        new Pulse(
            CLUSTER,
            3,
            "n1~a",
            "n1:8080",
            content,
            MINUTE,
            MINUTE,
            4711,
            FORMATS,
            0,
            PeerMessages.Room.UNKNOWN,
            Map.of());
    PulseResponse response =
        new PulseResponse(
            "n2~b", 3, MINUTE, null, content, 4, false, Headroom.UNUSED, 0, false, -1);
    assertEquals(Set.of(1, 2, 3, 4, 7, 8, 9, 11, 12, 13), fields(PeerMessages.write(pulse)));
    assertEquals(Set.of(1, 2, 3, 8, 9), fields(PeerMessages.write(response)));
    ProtoWriter old = new ProtoWriter();
    old.number(5, 9);
    old.text(6, "00ff");
    assertEquals(Content.NONE, PeerMessages.readPulse(old.toBytes()).agreed());
    assertEquals(Content.NONE, PeerMessages.readPulseResponse(old.toBytes()).content());
    assertEquals(PeerMessages.Formats.UNREPORTED, PeerMessages.readPulse(old.toBytes()).formats());
    assertEquals(LogFormat.FIRST, PeerMessages.readPulseResponse(old.toBytes()).reads());
  }

  @Test
  void otherReleasesMayReportNoStatusOrAnUnknownOne() {
    assertEquals(Map.of(), PeerMessages.readPulse(new byte[0]).statuses());
    assertEquals(-1, PeerMessages.readPulseResponse(new byte[0]).applied());
    ProtoWriter newer = new ProtoWriter();
    newer.message(
        19,
        "DRAINING",
        (out, status) -> {
          out.text(1, "n2~b");
          out.text(2, status);
        });
    assertEquals(
        Map.of("n2~b", MemberStatus.UNKNOWN), PeerMessages.readPulse(newer.toBytes()).statuses());
  }

  private static Set<Integer> fields(byte[] message) {
    ProtoReader in = new ProtoReader(message);
    Set<Integer> fields = new HashSet<>();
    while (in.next()) {
      fields.add(in.field());
      in.skip();
    }
    return fields;
  }

  @Test
  void arbitraryBytesAreDecodedOrRejected() {
    List<byte[]> messages =
        LogSamples.all().values().stream()
            .map(command ->
                write(new Propose(CLUSTER, "", 12, -5, false, List.of(new Item(1, command, 9)))))
            .toList();
    long seed = System.nanoTime();
    Random random = new Random(seed);
    for (int i = 0; i < 5_000; i++) {
      byte[] bytes = messages.get(i % messages.size()).clone();
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      try {
        PeerMessages.readPropose(bytes);
      } catch (UnreadableMessageException | IllegalArgumentException | IllegalStateException e) {
        // Rejection is acceptable.
      } catch (RuntimeException e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
    assertThrows(
        UnreadableMessageException.class, () -> PeerMessages.readPropose(new byte[] {10, 100}));
  }

  private static void assertFits(String message, byte[] bytes) throws Exception {
    DynamicMessage read = DynamicMessage.parseFrom(LogSchema.link(message), bytes);
    assertTrue(read.getUnknownFields().asMap().isEmpty(), message);
    assertArrayEquals(read.toByteArray(), bytes, message);
  }
}
