package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CommandCodec;
import io.scheduleddb.api.log.LogFormat;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The messages between nodes and their encoding. `link.proto` documents the fields.
public final class PeerMessages {
  private PeerMessages() {}

  public record Item(long number, Command command) {}

  public record Propose(String cluster, long term, long process, List<Item> items) {}

  /// A command that was definitely not logged.
  ///
  /// @param problem null if the command can be retried, with this leader or another
  public record Turned(long number, @Nullable Problem problem, String why) {}

  public record Read(String cluster, boolean unconfirmed) {}

  /// @param time the leader's time, or the epoch if the leader hasn't verified its clock
  public record Pulse(
      String cluster,
      long term,
      String leader,
      String address,
      Content agreed,
      Instant stamp,
      Instant time,
      long committed,
      Formats formats) {}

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
  public record PulseResponse(
      String peer,
      long term,
      Instant time,
      @Nullable String shortage,
      Content content,
      int reads,
      boolean diskPressure) {}

  /// A digest of the store's content at a log index. Only digests with the same index and schema
  /// can be compared.
  ///
  /// @param schema the version of the store's schema
  /// @param provisional in a member's message, true if the member's store is a copy that no check
  ///   has confirmed yet. In the leader's message, true if at least one voter doesn't have this
  ///   digest
  public record Content(long index, int schema, String hash, boolean provisional) {
    public static final Content NONE = new Content(0, 0, "");

    public Content(long index, int schema, String hash) {
      this(index, schema, hash, false);
    }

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
    ProtoReader in = reader(bytes);
    String cluster = "";
    byte[] message = {};
    while (in.next()) {
      switch (in.field()) {
        case 1 -> cluster = in.text();
        case 2 -> message = in.octets();
        default -> in.skip();
      }
    }
    return new Calls(cluster, message);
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
  public static void append(ProtoWriter out, long number, Command command) {
    out.message(
        4,
        command,
        (inner, each) -> {
          inner.number(1, number);
          inner.message(2, each, CommandCodec::write);
        });
  }

  public static Propose readPropose(byte[] bytes) {
    ProtoReader in = reader(bytes);
    String cluster = "";
    long term = 0;
    long process = 0;
    List<Item> items = new ArrayList<>();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> cluster = in.text();
        case 2 -> term = in.number();
        case 3 -> process = in.number();
        case 4 -> items.add(in.message(PeerMessages::item));
        default -> in.skip();
      }
    }
    return new Propose(cluster, term, process, items);
  }

  private static Item item(ProtoReader in) {
    long number = 0;
    @Nullable Command command = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> number = in.number();
        case 2 -> command = in.message(CommandCodec::read);
        default -> in.skip();
      }
    }
    return new Item(number, ProtoFields.required(command, "command in a proposal"));
  }

  public static byte[] write(List<Turned> turned) {
    ProtoWriter out = new ProtoWriter();
    for (Turned each : turned) {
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

  public static List<Turned> readProposed(byte[] bytes) {
    ProtoReader in = reader(bytes);
    List<Turned> turned = new ArrayList<>();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> turned.add(in.message(PeerMessages::turned));
        default -> in.skip();
      }
    }
    return turned;
  }

  private static Turned turned(ProtoReader in) {
    long number = 0;
    String kind = "";
    String detail = "";
    while (in.next()) {
      switch (in.field()) {
        case 1 -> number = in.number();
        case 2 -> kind = in.text();
        case 3 -> detail = in.text();
        default -> in.skip();
      }
    }
    return new Turned(number, kind.isEmpty() ? null : Problem.of(kind(kind), detail), detail);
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
    return out.toBytes();
  }

  public static Read readRead(byte[] bytes) {
    ProtoReader in = reader(bytes);
    String cluster = "";
    boolean unconfirmed = false;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> cluster = in.text();
        case 2 -> unconfirmed = in.flag();
        default -> in.skip();
      }
    }
    return new Read(cluster, unconfirmed);
  }

  public static byte[] write(long index) {
    ProtoWriter out = new ProtoWriter();
    out.number(1, index);
    return out.toBytes();
  }

  public static long readIndex(byte[] bytes) {
    ProtoReader in = reader(bytes);
    long index = 0;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> index = in.number();
        default -> in.skip();
      }
    }
    return index;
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
    return out.toBytes();
  }

  public static Pulse readPulse(byte[] bytes) {
    ProtoReader in = reader(bytes);
    String cluster = "";
    long term = 0;
    String leader = "";
    String address = "";
    Content agreed = Content.NONE;
    Instant stamp = Instant.EPOCH;
    Instant time = Instant.EPOCH;
    long committed = -1;
    Formats formats = Formats.UNREPORTED;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> cluster = in.text();
        case 2 -> term = in.number();
        case 3 -> leader = in.text();
        case 4 -> address = in.text();
        case 7 -> stamp = in.time();
        case 8 -> committed = in.number();
        case 9 -> time = in.time();
        case 11 -> agreed = in.message(PeerMessages::content);
        case 12 -> formats = new Formats(in.small(), formats.used);
        case 13 -> formats = new Formats(formats.reads, in.small());
        default -> in.skip();
      }
    }
    return new Pulse(cluster, term, leader, address, agreed, stamp, time, committed, formats);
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
    return out.toBytes();
  }

  public static PulseResponse readPulseResponse(byte[] bytes) {
    ProtoReader in = reader(bytes);
    String peer = "";
    long term = 0;
    Instant time = Instant.EPOCH;
    @Nullable String shortage = null;
    Content content = Content.NONE;
    int reads = LogFormat.FIRST;
    boolean diskPressure = false;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> peer = in.text();
        case 2 -> term = in.number();
        case 3 -> time = in.time();
        case 4 -> shortage = in.text();
        case 8 -> content = in.message(PeerMessages::content);
        case 9 -> reads = in.small();
        case 10 -> diskPressure = in.flag();
        default -> in.skip();
      }
    }
    return new PulseResponse(peer, term, time, shortage, content, reads, diskPressure);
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

  private static Content content(ProtoReader in) {
    long index = 0;
    int schema = 0;
    String hash = "";
    boolean provisional = false;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> index = in.number();
        case 2 -> schema = in.small();
        case 3 -> hash = in.text();
        case 4 -> provisional = in.number() != 0;
        default -> in.skip();
      }
    }
    return new Content(index, schema, hash, provisional);
  }

  private static ProtoReader reader(byte[] bytes) {
    return new ProtoReader(bytes);
  }
}
