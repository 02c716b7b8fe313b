package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CommandCodec;
import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.MemberStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The messages between nodes and their encoding. `link.proto` documents the fields.
public final class PeerMessages {
  private PeerMessages() {}

  /// @param deadline see `CommandDeadlines`
  public record Item(long number, Command command, long deadline) {}

  /// @param sender the sender's peer ID; empty before release 1.3
  public record Propose(
      String cluster,
      String sender,
      long term,
      long process,
      boolean isDeferred,
      List<Item> items) {}

  /// A command that was definitely not logged.
  ///
  /// @param problem null if the command can be retried, with this leader or another
  public record Rejected(long number, @Nullable Problem problem, String why) {}

  /// @param expediteMillis for how long the leader is asked to defer no command
  /// @param sender the peer ID of a sender that waits for the index, or else empty
  /// @param term the sender's term after the read began
  public record Read(
      String cluster, boolean unconfirmed, int expediteMillis, String sender, long term) {
    public Read(String cluster, boolean unconfirmed) {
      this(cluster, unconfirmed, 0, "", 0);
    }
  }

  /// @param time the leader's time, or the epoch if the leader hasn't verified its clock
  /// @param nanos see `CommandDeadlines`
  /// @param statuses the members' statuses by peer ID; empty before release 2.0
  public record Pulse(
      String cluster,
      long term,
      String leader,
      String address,
      Content agreed,
      Instant stamp,
      Instant time,
      long committed,
      Formats formats,
      long nanos,
      Room room,
      Map<String, MemberStatus> statuses) {}

  /// What the leader has decided about the members' disks.
  ///
  /// @param hasSpareVoter whether any one voter could run out of space without a shortage in the
  ///   cluster
  /// @param excluded the peer IDs of the members that are short of space, and aren't needed
  /// @param stopped those of them that get no log entries
  /// @param storeBytes the size of the leader's store, if any member is stopped
  public record Room(
      boolean hasSpareVoter, Set<String> excluded, Set<String> stopped, long storeBytes) {
    public static final Room UNKNOWN = new Room(false, Set.of(), Set.of(), 0);

    /// Returns whether a shortage on this member's disk doesn't apply to the cluster.
    public boolean ignores(String peer) {
      return hasSpareVoter || excluded.contains(peer);
    }
  }

  /// The leader's [LogFormat] versions.
  ///
  /// @param reads the newest format that the leader can read
  /// @param used the current format of the log
  public record Formats(int reads, int used) {
    /// The formats assumed for a leader that doesn't report them.
    public static final Formats UNREPORTED = new Formats(LogFormat.FIRST, LogFormat.FIRST);
  }

  /// @param time the member's system time
  /// @param reads the newest log format that the member can read
  /// @param limitPermille its disk usage, in thousandths of its storage limit
  /// @param lacksContact whether its own requests don't reach the leader
  /// @param applied its applied index; -1 before release 2.0
  public record PulseResponse(
      String peer,
      long term,
      Instant time,
      @Nullable String shortage,
      Content content,
      int reads,
      boolean diskPressure,
      Headroom headroom,
      int limitPermille,
      boolean lacksContact,
      long applied) {}

  /// A digest of the store's content at a log index. Only digests with the same index and schema
  /// can be compared.
  ///
  /// @param schema the version of the store's schema
  /// @param provisional in a member's message, true if the member's store is a copy that no check
  ///   has confirmed yet. In the leader's message, true if at least one voter doesn't have this
  ///   digest
  public record Content(long index, int schema, String hash, boolean provisional) {
    public static final Content NONE = new Content(0, 0, "", false);

    /// Returns whether the two digests have the same index and schema, so that identical replicas
    /// would have the same hash.
    public boolean isComparableTo(Content other) {
      return index > 0 && index == other.index && schema == other.schema;
    }

    /// Returns whether this digest and `other` describe the same content.
    public boolean matches(Content other) {
      return isComparableTo(other) && hash.equals(other.hash);
    }
  }

  /// A message from a member's scheduler to the leader's scheduler.
  public record Calls(String cluster, byte[] message) {}

  public static byte[] write(Calls calls) {
    ProtoWriter out = new ProtoWriter();
    out.text(1, calls.cluster);
    out.octets(2, calls.message);
    return out.toBytes();
  }

  public static Calls readCalls(byte[] bytes) {
    ProtoFields in = reader(bytes).fields();
    return new Calls(
        in.text(1), Objects.requireNonNullElse(in.maybe(2, ProtoReader::octets), new byte[0]));
  }

  /// Begins a [Propose]; [#append] adds the items.
  public static ProtoWriter beginPropose(String cluster, long term, long process) {
    ProtoWriter out = new ProtoWriter();
    out.text(1, cluster);
    out.number(2, term);
    out.number(3, process);
    return out;
  }

  /// Adds an item. Throws if the command can't be encoded, possibly after a partial write.
  public static void append(ProtoWriter out, long number, Command command, long deadline) {
    out.message(
        4,
        command,
        (inner, each) -> {
          inner.number(1, number);
          inner.message(2, each, CommandCodec::write);
          inner.number(3, deadline);
        });
  }

  /// Ends a [Propose], and returns its bytes.
  public static byte[] endPropose(ProtoWriter out, boolean isDeferred, String sender) {
    out.flag(5, isDeferred);
    out.text(6, sender);
    return out.toBytes();
  }

  public static Propose readPropose(byte[] bytes) {
    ProtoReader in = reader(bytes);
    String cluster = "";
    long term = 0;
    long process = 0;
    boolean isDeferred = false;
    String sender = "";
    List<Item> items = new ArrayList<>();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> cluster = in.text();
        case 2 -> term = in.number();
        case 3 -> process = in.number();
        case 4 -> items.add(in.message(PeerMessages::item));
        case 5 -> isDeferred = in.number() != 0;
        case 6 -> sender = in.text();
        default -> in.skip();
      }
    }
    return new Propose(cluster, sender, term, process, isDeferred, items);
  }

  private static Item item(ProtoReader in) {
    long number = 0;
    long deadline = 0;
    @Nullable Command command = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> number = in.number();
        case 2 -> command = in.message(CommandCodec::read);
        case 3 -> deadline = in.number();
        default -> in.skip();
      }
    }
    return new Item(number, ProtoFields.required(command, "command in a proposal"), deadline);
  }

  public static byte[] write(List<Rejected> rejected) {
    ProtoWriter out = new ProtoWriter();
    for (Rejected each : rejected) {
      out.message(
          1,
          each,
          (inner, one) -> {
            inner.number(1, one.number);
            inner.text(2, one.problem == null ? "" : one.problem.kind().name());
            inner.text(3, one.problem == null ? one.why : one.problem.detail());
          });
    }
    return out.toBytes();
  }

  public static List<Rejected> readProposed(byte[] bytes) {
    return reader(bytes).fields().messages(1, PeerMessages::rejected);
  }

  private static Rejected rejected(ProtoReader message) {
    ProtoFields in = message.fields();
    String kind = in.text(2);
    String detail = in.text(3);
    return new Rejected(
        in.number(1), kind.isEmpty() ? null : Problem.of(kind(kind), detail), detail);
  }

  /// Parses the name of a problem kind. An unknown name comes from a newer leader, and is mapped to
  /// `UNAVAILABLE`.
  private static Problem.Kind kind(String name) {
    for (Problem.Kind kind : Problem.Kind.values()) {
      if (kind.name().equals(name)) {
        return kind;
      }
    }
    return Problem.Kind.UNAVAILABLE;
  }

  public static byte[] write(Read read) {
    ProtoWriter out = new ProtoWriter();
    out.text(1, read.cluster);
    out.flag(2, read.unconfirmed);
    out.number(3, read.expediteMillis);
    out.text(4, read.sender);
    out.number(5, read.term);
    return out.toBytes();
  }

  public static Read readRead(byte[] bytes) {
    ProtoFields in = reader(bytes).fields();
    return new Read(in.text(1), in.flag(2), in.small(3), in.text(4), in.number(5));
  }

  public static byte[] write(long index) {
    ProtoWriter out = new ProtoWriter();
    out.number(1, index);
    return out.toBytes();
  }

  public static long readIndex(byte[] bytes) {
    return reader(bytes).fields().number(1);
  }

  public static byte[] write(Pulse pulse) {
    ProtoWriter out = new ProtoWriter();
    out.text(1, pulse.cluster);
    out.number(2, pulse.term);
    out.text(3, pulse.leader);
    out.text(4, pulse.address);
    out.time(7, pulse.stamp);
    out.number(8, pulse.committed);
    out.time(9, pulse.time);
    write(out, 11, pulse.agreed);
    out.number(12, pulse.formats.reads);
    out.number(13, pulse.formats.used);
    out.number(14, pulse.nanos);
    out.flag(15, pulse.room.hasSpareVoter);
    pulse.room.excluded.forEach(peer -> out.text(16, peer));
    pulse.room.stopped.forEach(peer -> out.text(17, peer));
    out.number(18, pulse.room.storeBytes);
    MemberStatusCodec.write(out, 19, pulse.statuses);
    return out.toBytes();
  }

  public static Pulse readPulse(byte[] bytes) {
    ProtoFields in = reader(bytes).fields();
    return new Pulse(
        in.text(1),
        in.number(2),
        in.text(3),
        in.text(4),
        content(in, 11),
        in.time(7),
        in.time(9),
        in.has(8) ? in.number(8) : -1,
        new Formats(format(in, 12), format(in, 13)),
        in.number(14),
        new Room(
            in.flag(15),
            Set.copyOf(in.all(16, ProtoReader::text)),
            Set.copyOf(in.all(17, ProtoReader::text)),
            in.number(18)),
        MemberStatusCodec.read(in, 19));
  }

  public static byte[] write(PulseResponse response) {
    ProtoWriter out = new ProtoWriter();
    out.text(1, response.peer);
    out.number(2, response.term);
    out.time(3, response.time);
    out.maybeText(4, response.shortage);
    write(out, 8, response.content);
    out.number(9, response.reads);
    out.flag(10, response.diskPressure);
    out.number(11, response.headroom.sizeBytes());
    out.number(12, response.headroom.freeBytes());
    out.number(13, response.limitPermille);
    out.flag(14, response.lacksContact);
    out.number(15, response.applied + 1);
    return out.toBytes();
  }

  public static PulseResponse readPulseResponse(byte[] bytes) {
    ProtoFields in = reader(bytes).fields();
    return new PulseResponse(
        in.text(1),
        in.number(2),
        in.time(3),
        in.maybeText(4),
        content(in, 8),
        format(in, 9),
        in.flag(10),
        new Headroom(in.number(11), in.number(12)),
        in.small(13),
        in.flag(14),
        in.number(15) - 1);
  }

  private static int format(ProtoFields in, int field) {
    return in.has(field) ? in.small(field) : LogFormat.FIRST;
  }

  private static void write(ProtoWriter out, int field, Content content) {
    if (content.index != 0) {
      out.message(
          field,
          content,
          (inner, each) -> {
            inner.number(1, each.index);
            inner.number(2, each.schema);
            inner.text(3, each.hash);
            inner.number(4, each.provisional ? 1 : 0);
          });
    }
  }

  private static Content content(ProtoFields outer, int field) {
    ProtoFields in = outer.maybeMessage(field, ProtoReader::fields);
    return in == null
        ? Content.NONE
        : new Content(in.number(1), in.small(2), in.text(3), in.flag(4));
  }

  private static ProtoReader reader(byte[] bytes) {
    return new ProtoReader(bytes);
  }
}
