package io.scheduleddb.api.step;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.NoteType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// The leases of an execution that have ended in a suspension, oldest first. A handler can snooze
/// forever, so only the first and the latest are kept. The encoding is a storage format.
///
/// @param omitted the number of passes that are missing after the first
public record Passes(List<Pass> kept, long omitted) {
  public static final int MAX_KEPT = 20;
  public static final Passes NONE = new Passes(List.of(), 0);
  public static final ExecutionNote<Passes> NOTE =
      new ExecutionNote<>(
          "!passes",
          new NoteType<>(Passes::encode, Passes::decode),
          ExecutionNote.Lifetime.EXECUTION);

  /// @param fence that of its lease
  public record Pass(int attempt, long fence, Instant startedAt, Duration duration) {
    public Instant endedAt() {
      return startedAt.plus(duration);
    }
  }

  public Passes {
    kept = List.copyOf(kept);
  }

  /// Decodes the result of [#encode].
  public static Passes decode(String text) {
    ProtoFields in = new ProtoReader(Base64.getDecoder().decode(text)).fields();
    return new Passes(in.messages(1, Passes::read), in.number(2));
  }

  public String encode() {
    ProtoWriter out = new ProtoWriter();
    out.messages(1, kept, Passes::write);
    out.number(2, omitted);
    return Base64.getEncoder().withoutPadding().encodeToString(out.toBytes());
  }

  public Passes plus(Pass pass) {
    List<Pass> all = new ArrayList<>(kept);
    all.add(pass);
    if (all.size() <= MAX_KEPT) {
      return new Passes(all, omitted);
    }
    all.remove(1);
    return new Passes(all, omitted + 1);
  }

  private static void write(ProtoWriter out, Pass pass) {
    out.number(1, pass.attempt);
    out.number(2, pass.fence);
    out.time(3, pass.startedAt);
    out.span(4, pass.duration);
  }

  private static Pass read(ProtoReader message) {
    ProtoFields in = message.fields();
    return new Pass(in.small(1), in.number(2), in.time(3), in.span(4));
  }
}
