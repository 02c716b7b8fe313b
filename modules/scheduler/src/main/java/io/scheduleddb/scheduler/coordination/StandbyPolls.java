package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.StandbyPoll;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LeaseCommand.QueueHandler;
import io.scheduleddb.api.log.LeaseCommand.TakeLeases;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The polls that wait on this node, and the choice of those that follow a batch of commands into
/// the log. Thread-safe.
///
/// A chosen poll is the ordinary `TakeLeases` that this node would have submitted one log entry
/// later, so the state machine applies all limits as usual. A wrong guess leases nothing, and work
/// for which no poll was chosen wakes the polls through [WorkSignal].
public final class StandbyPolls {
  /// With the longest handler lists, this many polls still fit into a batch that isn't full.
  private static final int MAX_POLLS_PER_BATCH = 16;

  /// This bounds the time that the thread of the log spends on one batch.
  private static final int MAX_POLLS_SEARCHED = 64;

  private final String node;
  private final InstantSource clock;

  /// The polls of each queue, longest waiting first.
  private final Map<String, Set<Poll>> byQueue = new HashMap<>();

  private final Map<Identity, Poll> byIdentity = new HashMap<>();
  private final Map<Worker, Integer> counts = new HashMap<>();

  private record Worker(String queue, @Nullable String name) {}

  private record Identity(Worker worker, @Nullable String requestId) {
    Identity(LeaseRequest request) {
      this(new Worker(request.queue(), request.worker()), request.requestId());
    }
  }

  public StandbyPolls(String node, InstantSource clock) {
    this.node = node;
    this.clock = clock;
  }

  /// Registers a poll.
  ///
  /// @param isOpen whether the poll may be chosen; if it returns true, the poll is chosen
  /// @param grant reads the leases of its reply, on the thread that asks for them
  public synchronized StandbyPoll add(
      LeaseRequest request,
      BooleanSupplier isOpen,
      Function<Reply.LeasesTaken, List<GrantedLease>> grant) {
    Poll poll = new Poll(request, isOpen, grant);
    byQueue.computeIfAbsent(request.queue(), _ -> new LinkedHashSet<>()).add(poll);
    counts.merge(poll.identity.worker, 1, Integer::sum);
    if (request.requestId() != null) {
      byIdentity.put(poll.identity, poll);
    }
    return poll;
  }

  private synchronized boolean remove(Poll poll) {
    Set<Poll> polls = byQueue.get(poll.request.queue());
    if (polls == null || !polls.remove(poll)) {
      return false;
    }
    if (polls.isEmpty()) {
      byQueue.remove(poll.request.queue());
    }
    byIdentity.remove(poll.identity, poll);
    return true;
  }

  private synchronized void end(Poll poll) {
    remove(poll);
    counts.computeIfPresent(poll.identity.worker, (_, count) -> count == 1 ? null : count - 1);
  }

  /// Returns whether this node is serving a poll of the named worker.
  public synchronized boolean isPolling(String queue, String worker) {
    return counts.containsKey(new Worker(queue, worker));
  }

  public synchronized boolean isEmpty() {
    return byQueue.isEmpty();
  }

  /// Implements [io.scheduleddb.api.log.StateMachine#piggyback].
  public void piggyback(List<Command> batch, Function<Command, CompletableFuture<Reply>> append) {
    if (!isEmpty()) {
      serve(expectedWork(batch), null, append);
    }
  }

  /// Chooses a poll for an execution of `spec` that the dispatcher has just queued.
  ///
  /// @param except the worker that has failed the previous attempt, or null
  public void follow(
      JobSpec spec, @Nullable String except, Function<Command, CompletableFuture<Reply>> append) {
    Map<QueueHandler, Integer> work = new HashMap<>();
    count(spec, work);
    serve(work, except, append);
  }

  /// Chooses a poll of another worker for a retry that `except` has failed. Returns whether there
  /// was one.
  public boolean passOn(
      QueueHandler retry, String except, Function<Command, CompletableFuture<Reply>> append) {
    Poll poll = choose(retry, except);
    if (poll != null) {
      poll.log(append);
    }
    return poll != null;
  }

  private void serve(
      Map<QueueHandler, Integer> work,
      @Nullable String except,
      Function<Command, CompletableFuture<Reply>> append) {
    for (int chosen = 0; !work.isEmpty() && chosen < MAX_POLLS_PER_BATCH; ) {
      QueueHandler first = work.keySet().iterator().next();
      Poll poll = choose(first, except);
      if (poll == null) {
        work.remove(first);
      } else {
        chosen++;
        subtract(poll.request, work);
        poll.log(append);
      }
    }
  }

  /// Counts the executions that the creates of a batch probably queue, and that none of its polls
  /// takes.
  private Map<QueueHandler, Integer> expectedWork(List<Command> batch) {
    Map<QueueHandler, Integer> work = new LinkedHashMap<>();
    for (Command command : batch) {
      switch (command.unwrapped()) {
        case JobCommand.CreateJob create -> count(create, work);
        case JobCommand.CreateJobs all -> all.jobs().forEach(create -> count(create, work));
        case JobCommand.CreateChildren all -> all.jobs().forEach(create -> count(create, work));
        case TakeLeases take -> subtract(take.request(), work);
        default -> {}
      }
    }
    return work;
  }

  private void count(JobCommand.CreateJob create, Map<QueueHandler, Integer> work) {
    JobSpec spec = create.spec();
    // The dispatcher queues other jobs later.
    if (spec.target() instanceof Target.Worker
        && spec.placement().key() == null
        && !create.firstDue().isAfter(clock.instant())) {
      count(spec, work);
    }
  }

  private static void count(JobSpec spec, Map<QueueHandler, Integer> work) {
    if (spec.target() instanceof Target.Worker target) {
      work.merge(new QueueHandler(spec.placement().name(), target.handler()), 1, Integer::sum);
    }
  }

  private static void subtract(LeaseRequest request, Map<QueueHandler, Integer> work) {
    int left = request.max();
    for (int i = 0; i < request.handlers().size() && left > 0 && !work.isEmpty(); i++) {
      QueueHandler handler = new QueueHandler(request.queue(), request.handlers().get(i));
      int waiting = work.getOrDefault(handler, 0);
      if (waiting > left) {
        work.put(handler, waiting - left);
      } else {
        work.remove(handler);
      }
      left -= waiting;
    }
  }

  private synchronized @Nullable Poll choose(QueueHandler work, @Nullable String except) {
    int searched = 0;
    for (Poll poll : byQueue.getOrDefault(work.queue(), Set.of())) {
      if (poll.request.handlers().contains(work.handler())
          && (except == null || !except.equals(poll.request.worker()))
          && poll.isOpen.getAsBoolean()) {
        remove(poll);
        return poll;
      }
      if (++searched == MAX_POLLS_SEARCHED) {
        break;
      }
    }
    return null;
  }

  /// Signals the polls that repeat one in these entries. Its leases leave no work to announce.
  public void applied(List<LogEntry> entries) {
    if (isEmpty()) {
      return;
    }
    for (LogEntry entry : entries) {
      for (Command command : entry.commands()) {
        Poll repeat = command.unwrapped() instanceof TakeLeases take ? repeatOf(take) : null;
        if (repeat != null) {
          repeat.signal.complete(null);
        }
      }
    }
  }

  private synchronized @Nullable Poll repeatOf(TakeLeases take) {
    return byIdentity.get(new Identity(take.request()));
  }

  private final class Poll implements StandbyPoll {
    private final LeaseRequest request;
    private final Identity identity;
    private final BooleanSupplier isOpen;
    private final Function<Reply.LeasesTaken, List<GrantedLease>> grant;
    private final CompletableFuture<Reply> reply = new CompletableFuture<>();
    private final CompletableFuture<@Nullable Void> signal = new CompletableFuture<>();

    Poll(
        LeaseRequest request,
        BooleanSupplier isOpen,
        Function<Reply.LeasesTaken, List<GrantedLease>> grant) {
      this.request = request;
      this.identity = new Identity(request);
      this.isOpen = isOpen;
      this.grant = grant;
    }

    private void log(Function<Command, CompletableFuture<Reply>> append) {
      var _ = append.apply(new TakeLeases(request, node)).whenComplete(this::applied);
    }

    private void applied(Reply result, @Nullable Throwable failure) {
      if (failure == null) {
        reply.complete(result);
      } else {
        reply.completeExceptionally(failure);
      }
      signal.complete(null);
    }

    @Override
    public CompletableFuture<?> signal() {
      return signal;
    }

    @Override
    public boolean withdraw() {
      return remove(this);
    }

    @Override
    public void close() {
      end(this);
    }

    @Override
    public List<GrantedLease> leases() {
      try {
        return reply.join() instanceof Reply.LeasesTaken taken ? grant.apply(taken) : List.of();
      } catch (CompletionException e) {
        throw e.getCause() instanceof ProblemException refusal ? refusal : e;
      }
    }
  }
}
