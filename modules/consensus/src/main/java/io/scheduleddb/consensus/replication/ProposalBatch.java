package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.consensus.codec.EntryCodec;
import io.scheduleddb.consensus.codec.RequestOrigin;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/// The commands of one log entry, with their callbacks. On the proposing node, Ratis passes this
/// same object back when the entry is applied, so that node doesn't have to decode the entry.
/// Immutable except for its completion state, and thread-safe.
public final class ProposalBatch implements Message {
  private final EntryCodec.Content content;
  private final List<Proposal> proposals;
  private final ByteString bytes;
  private final CompletableFuture<Void> settled = new CompletableFuture<>();
  private final CompletableFuture<Void> committed = new CompletableFuture<>();

  private ProposalBatch(EntryCodec.Content content, List<Proposal> proposals, ByteString bytes) {
    this.content = content;
    this.proposals = proposals;
    this.bytes = bytes;
  }

  public EntryCodec.Content content() {
    return content;
  }

  /// Returns the encoded entry.
  @Override
  public ByteString getContent() {
    return bytes;
  }

  /// Signals that the entry is committed and about to be applied here, or that the append has
  /// finished, whether or not it succeeded.
  public void commit() {
    if (!committed.isDone()) {
      proposals.forEach(proposal -> proposal.listener().committed());
      committed.complete(null);
    }
  }

  /// Returns a future that [#commit] completes.
  CompletableFuture<Void> committed() {
    return committed;
  }

  /// Returns a future that completes when the batch is applied, abandoned or rejected.
  CompletableFuture<Void> settled() {
    return settled;
  }

  /// Completes the batch unless it was abandoned.
  ///
  /// @param applied the number of applied commands: all of them, or none if the entry was logged in
  ///   another term
  void ended(StateMachine stateMachine, int applied) {
    if (applied < content.commands().size()) {
      abandon(stateMachine);
    } else if (settled.complete(null)) {
      proposals.forEach(proposal -> proposal.listener().ended());
    }
  }

  /// Abandons the batch with an unknown outcome. Does nothing if it was applied.
  void abandon(StateMachine stateMachine) {
    if (settled.complete(null)) {
      content.commands().forEach(stateMachine::abandoned);
      proposals.forEach(proposal -> proposal.listener().ended());
    }
  }

  /// Abandons the batch because it was definitely not appended.
  void rejectAsRetryable(StateMachine stateMachine, String why) {
    if (settled.complete(null)) {
      content.commands().forEach(stateMachine::abandoned);
      proposals.forEach(proposal -> proposal.listener().onRetryableRejection(why));
    }
  }

  /// Collects the commands of a batch in order. Not thread-safe.
  public static final class Builder {
    private final Instant time;
    private final long term;
    private final int format;
    private final long committed;
    private final ProtoWriter out;
    private final List<Command> commands = new ArrayList<>();
    private final List<Proposal> proposals = new ArrayList<>();
    private final List<RequestOrigin> origins = new ArrayList<>();

    /// @param format the log format; see `FormatNegotiation`
    /// @param committed the commit index
    public Builder(Instant time, long term, int format, long committed) {
      this.time = time;
      this.term = term;
      this.format = format;
      this.committed = committed;
      this.out = EntryCodec.begin(time, format);
    }

    /// Adds the `prepared` form of a proposal's command, or throws and leaves the batch unchanged.
    void add(Command prepared, Proposal proposal, int maxBytes) {
      int before = out.size();
      EntryCodec.append(out, prepared);
      if (out.size() - before > maxBytes) {
        int size = out.size() - before;
        out.truncate(before);
        throw new ProblemException(
            Problem.Kind.TOO_LARGE,
            "the command is " + size + " bytes, but the maximum is " + maxBytes);
      }
      commands.add(prepared);
      proposals.add(proposal);
      addOrigin(proposal.process(), proposal.number());
    }

    private void addOrigin(long process, long number) {
      boolean consecutive = !origins.isEmpty() && origins.getLast().continues(process, number);
      if (consecutive) {
        origins.add(origins.removeLast().longer());
      } else {
        origins.add(new RequestOrigin(process, number, 1));
      }
    }

    long term() {
      return term;
    }

    int format() {
      return format;
    }

    int commands() {
      return commands.size();
    }

    List<Command> commandList() {
      return List.copyOf(commands);
    }

    int bytes() {
      return out.size();
    }

    public ProposalBatch build() {
      EntryCodec.end(out, term, origins, committed);
      ByteString bytes = UnsafeByteOperations.unsafeWrap(out.toBytes());
      return new ProposalBatch(
          new EntryCodec.Content(time, commands, term, origins, format), proposals, bytes);
    }
  }
}
