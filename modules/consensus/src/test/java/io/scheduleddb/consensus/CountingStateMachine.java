package io.scheduleddb.consensus;

import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StateMachine;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/// Records applied commands in memory. Reusing it for a restart simulates a durable store.
public class CountingStateMachine implements StateMachine {
  volatile boolean hasUrgentEffects;

  public final List<Command> commands = Collections.synchronizedList(new ArrayList<>());
  final List<Instant> times = Collections.synchronizedList(new ArrayList<>());
  final AtomicInteger entries = new AtomicInteger();
  final BlockingQueue<Long> terms = new LinkedBlockingQueue<>();
  final Queue<Command> abandoned = new ConcurrentLinkedQueue<>();
  final AtomicInteger checkpoints = new AtomicInteger();

  /// The commands to append to this node's next batch, and their replies.
  final Queue<Command> toPiggyback = new ConcurrentLinkedQueue<>();

  final Queue<CompletableFuture<Reply>> piggybacked = new ConcurrentLinkedQueue<>();
  private volatile LogPosition applied = LogPosition.START;

  @Override
  public LogPosition applied() {
    return applied;
  }

  /// Simulates a store that has lost everything after `position`.
  public void forgetBack(LogPosition position) {
    applied = position;
  }

  @Override
  public Command prepare(Command command) {
    return command;
  }

  @Override
  public void piggyback(List<Command> batch, Function<Command, CompletableFuture<Reply>> append) {
    for (Command next; (next = toPiggyback.poll()) != null; ) {
      piggybacked.add(append.apply(next));
    }
  }

  @Override
  public boolean hasUrgentEffects() {
    return hasUrgentEffects;
  }

  @Override
  public void abandoned(Command command) {
    abandoned.add(command);
  }

  @Override
  public List<List<Reply>> apply(List<LogEntry> batch) {
    synchronized (commands) {
      return applyAll(batch);
    }
  }

  private List<List<Reply>> applyAll(List<LogEntry> batch) {
    List<List<Reply>> replies = new ArrayList<>();
    for (LogEntry entry : batch) {
      if (entry.position().index() <= applied.index()) {
        throw new IllegalStateException("applied twice: " + entry.position());
      }
      times.add(entry.time());
      commands.addAll(entry.commands());
      entries.addAndGet(entry.commands().isEmpty() ? 0 : 1);
      replies.add(entry.commands().stream().<Reply>map(command -> new Reply.Done()).toList());
      applied = entry.position();
    }
    return replies;
  }

  public List<Command> applications() {
    return List.copyOf(commands);
  }

  @Override
  public void leading(long term) {
    terms.add(term);
  }

  @Override
  public void following() {}

  @Override
  public LogPosition checkpoint() {
    checkpoints.incrementAndGet();
    return applied;
  }

  @Override
  public void replaceWith(Path file) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FrozenState freeze() {
    throw new UnsupportedOperationException();
  }
}
