package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CommandCodec;
import io.scheduleddb.api.log.LogFormat;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// Encodes a log entry as the `Entry` message of `log.proto`. That file also states the
/// compatibility rules. Records are written and read directly, without generated classes. Stateless
/// and thread-safe.
public final class EntryCodec {
  private EntryCodec() {}

  /// The content of an entry.
  ///
  /// @param term the term in which it was proposed, or 0 if the entry doesn't record it
  /// @param origins the requests that the commands belong to, in order; may be empty
  /// @param format the log format; entries without a term have format 1
  public record Content(
      Instant time, List<Command> commands, long term, List<RequestOrigin> origins, int format) {
    public Content {
      commands = List.copyOf(commands);
      origins = List.copyOf(origins);
    }

    /// Returns this content if `logged`, the term in which the entry was logged, equals the term in
    /// which it was proposed. Otherwise the entry is void, and the result has no commands.
    public Content in(long logged) {
      return term == 0 || term == logged
          ? this
          : new Content(time, List.of(), term, List.of(), format);
    }
  }

  /// Begins an entry. [#append] adds the commands, and [#end] adds the remaining fields.
  public static ProtoWriter begin(Instant time, int format) {
    ProtoWriter out = new ProtoWriter();
    out.number(1, format);
    out.time(2, time);
    return out;
  }

  /// Ends an entry of format 2 or later.
  ///
  /// @param committed the index up to which the log is committed
  public static void end(ProtoWriter out, long term, List<RequestOrigin> origins, long committed) {
    out.number(4, term);
    origins.forEach(each -> out.message(5, each, EntryCodec::write));
    out.number(6, committed);
  }

  private static void write(ProtoWriter out, RequestOrigin origin) {
    out.number(1, origin.process());
    out.number(2, origin.first());
    out.number(3, origin.count());
  }

  private static RequestOrigin origin(ProtoReader in) {
    long process = 0;
    long first = 0;
    int count = 0;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> process = in.number();
        case 2 -> first = in.number();
        case 3 -> count = in.small();
        default -> in.skip();
      }
    }
    return new RequestOrigin(process, first, count);
  }

  /// Adds a command. If the command can't be encoded, throws and leaves `out` unchanged.
  public static void append(ProtoWriter out, Command command) {
    int before = out.size();
    try {
      out.message(3, command, CommandCodec::write);
    } catch (RuntimeException e) {
      out.truncate(before);
      throw e;
    }
  }

  /// Decodes an entry.
  ///
  /// @throws UnreadableMessageException if any part of it is invalid or unsupported
  public static Content read(ByteString bytes) {
    try {
      return content(new ProtoReader(bytes.toByteArray()));
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new UnreadableMessageException(String.valueOf(e.getMessage()), e);
    }
  }

  /// Returns the time of an entry, without decoding its commands.
  public static Instant time(byte[] bytes) {
    ProtoReader in = new ProtoReader(bytes);
    while (in.next()) {
      if (in.field() == 2) {
        return in.time();
      }
      in.skip();
    }
    return Instant.EPOCH;
  }

  /// Returns the commit index at the time the entry was proposed, or -1 if it isn't recorded.
  public static long committed(ByteString bytes) {
    ProtoReader in = new ProtoReader(bytes.toByteArray());
    long committed = -1;
    while (in.next()) {
      if (in.field() == 6) {
        committed = in.number();
      } else {
        in.skip();
      }
    }
    return committed;
  }

  private static Content content(ProtoReader in) {
    int format = 0;
    Instant time = Instant.EPOCH;
    long term = 0;
    List<Command> commands = new ArrayList<>();
    List<RequestOrigin> origins = new ArrayList<>();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> format = supported(in.number());
        case 2 -> time = in.time();
        case 3 -> commands.add(in.message(CommandCodec::read));
        case 4 -> term = in.number();
        case 5 -> origins.add(in.message(EntryCodec::origin));
        default -> in.skip();
      }
    }
    supported(format);
    return new Content(time, commands, term, checkOrigins(origins, commands.size()), format);
  }

  private static List<RequestOrigin> checkOrigins(List<RequestOrigin> origins, int commands) {
    long requests = 0;
    for (RequestOrigin origin : origins) {
      requests += origin.count() < 0 ? Integer.MAX_VALUE : origin.count();
    }
    if (requests > 0 && requests != commands) {
      throw new UnreadableMessageException(
          "the entry has " + requests + " requests but " + commands + " commands");
    }
    return origins;
  }

  private static int supported(long format) {
    if (format < 1 || format > LogFormat.NEWEST) {
      throw new UnreadableMessageException(
          "the entry has log format %d, but this version reads only up to %d; a newer version wrote it"
              .formatted(format, LogFormat.NEWEST));
    }
    return (int) format;
  }
}
