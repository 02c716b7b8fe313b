package io.scheduleddb.scheduler.sharing;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.api.delivery.Courier;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.scheduler.sharing.CallMessages.Answer;
import io.scheduleddb.scheduler.sharing.CallMessages.Ask;
import io.scheduleddb.scheduler.sharing.CallMessages.Order;
import io.scheduleddb.scheduler.sharing.CallMessages.Report;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// Makes calls for the leader while this node follows one: asks it for them, and tells it what came
/// of them.
///
/// One question waits at the leader until there is something to do; another, which is answered at
/// once, brings what has ended meanwhile. So results go in batches, the larger the busier both are.
/// Any thread.
final class DelegatedCallRunner {
  /// Longer than a leader lets a helper wait.
  private static final Duration IDLE_PATIENCE = Duration.ofSeconds(15);

  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /// How long not to ask: when the leader lets nobody start calls just now, after a failure, and
  /// when the two don't understand each other.
  private static final long MOMENT = 20_000_000;

  private static final long PAUSE = 250_000_000;
  private static final long LONG_PAUSE = 10_000_000_000L;

  /// What one question tells of at most.
  private static final int MAX_REPORTS = 1_000;

  private final CallExchange exchange;
  private final Courier courier;
  private final SecretCipher cipher;
  private final InstantSource clock;
  private final Self self;
  private final Map<Long, DelegatedCall> calls = new HashMap<>();
  private List<DelegatedCall> unstarted = new ArrayList<>();

  /// What came of calls: what the leader is told by the question under way, and the rest.
  private final List<Report> told = new ArrayList<>();

  private final List<Report> untold = new ArrayList<>();
  private long leader = CallExchange.NOBODY;
  private DelegationSession session = new DelegationSession(CallExchange.NOBODY, 0);
  private long mayStartUntil;
  private boolean idleAsked;
  private boolean soonAsked;

  /// Higher after each lost answer.
  private long round;

  /// Whether the leader is still to be told which calls this node has, in this round.
  private boolean uncounted;

  private long pausedUntil;
  private boolean stopping;
  private volatile @Nullable RuntimeException broken;

  /// Who helps.
  ///
  /// @param process a number that no other process of this node has
  /// @param places how many calls it makes at once
  record Self(String node, long process, int places) {}

  private record Question(long leader, long asked, Ask ask) {
    Duration patience() {
      return ask.soon() ? PATIENCE : IDLE_PATIENCE;
    }
  }

  DelegatedCallRunner(
      CallExchange exchange, Courier courier, SecretCipher cipher, InstantSource clock, Self self) {
    this.exchange = exchange;
    this.courier = courier;
    this.cipher = cipher;
    this.clock = clock;
    this.self = self;
  }

  /// Takes no more calls, and starts none that it has.
  synchronized void stop() {
    stopping = true;
  }

  /// Whether the leader knows what came of all calls.
  synchronized boolean isDone() {
    return calls.isEmpty() && untold.isEmpty() && told.isEmpty();
  }

  synchronized int calls() {
    return calls.size();
  }

  /// For how many nanoseconds there is nothing to do unless something happens.
  synchronized long quiet() {
    return leader == CallExchange.NOBODY || !isUrgent()
        ? Long.MAX_VALUE
        : Math.max(MOMENT, pausedUntil - exchange.nanos());
  }

  /// Asks what is to be asked now.
  ///
  /// @throws RuntimeException what went wrong on another thread
  void step() {
    RuntimeException failure = broken;
    if (failure != null) {
      throw failure;
    }
    work();
  }

  private void work() {
    for (Question question = next(); question != null; question = next()) {
      Question asked = question;
      var _ =
          exchange
              .ask(CallMessages.write(asked.ask), asked.patience())
              .whenComplete((answer, failure) -> answered(asked, answer, failure))
              .exceptionally(this::breakDown);
    }
  }

  private synchronized @Nullable Question next() {
    long now = exchange.nanos();
    long term = exchange.leader();
    if (term != leader) {
      leader = term;
      pausedUntil = now;
      if (term != CallExchange.NOBODY && session.epoch() != term) {
        // Not when the same leader is found again, or was the first to tell of its term.
        begin(new DelegationSession(CallExchange.NOBODY, 0), now);
      }
      endRound();
    }
    if (leader == CallExchange.NOBODY || now < pausedUntil) {
      return null;
    }
    if (!soonAsked && isUrgent()) {
      soonAsked = true;
      return new Question(leader, now, ask(true));
    }
    if (!idleAsked && !uncounted && !stopping) {
      idleAsked = true;
      return new Question(leader, now, ask(false));
    }
    return null;
  }

  private boolean isUrgent() {
    return !untold.isEmpty() || !unstarted.isEmpty() || uncounted;
  }

  /// Nobody waits any more for what was done before.
  private void begin(DelegationSession next, long now) {
    session = next;
    mayStartUntil = now;
    calls.clear();
    unstarted.clear();
    told.clear();
    untold.clear();
  }

  /// The answers that are still to come don't count.
  private void endRound() {
    round++;
    uncounted = true;
    idleAsked = false;
    soonAsked = false;
    untold.addAll(0, told);
    told.clear();
  }

  private Ask ask(boolean soon) {
    if (soon) {
      List<Report> now = untold.subList(0, Math.min(untold.size(), MAX_REPORTS));
      told.addAll(now);
      now.clear();
    }
    Set<Long> kept = null;
    if (uncounted) {
      kept = new HashSet<>(calls.keySet());
      for (Report report : untold) {
        kept.add(report.number());
      }
    }
    List<Report> reports = soon ? List.copyOf(told) : List.of();
    return new Ask(self.node, self.process, stopping ? 0 : self.places, soon, round, kept, reports);
  }

  private void answered(Question question, byte @Nullable [] bytes, @Nullable Throwable failure) {
    List<DelegatedCall> start = List.of();
    List<DelegatedCall> abort = List.of();
    synchronized (this) {
      if (question.leader != leader || question.ask.round() != round) {
        return;
      }
      try {
        if (bytes == null) {
          fail(pause(failure));
        } else {
          Answer answer = CallMessages.readAnswer(bytes, cipher);
          close(question);
          abort = take(question, answer);
          start = startable();
          pausedUntil = unstarted.isEmpty() || answer.lease() > 0 ? pausedUntil : later(MOMENT);
        }
      } catch (UnreadableMessageException | IllegalArgumentException | ProblemException e) {
        Event.of("calls-not-understood")
            .with("reason", String.valueOf(e.getMessage()))
            .warn("this node makes no calls for the leader: they don't understand each other");
        fail(LONG_PAUSE);
      }
    }
    abort.forEach(DelegatedCall::abort);
    start.forEach(call -> call.start(courier));
    work();
  }

  /// An answer that wasn't there is none of these: something is wrong with this process.
  private byte[] breakDown(Throwable thrown) {
    Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
    if (!(cause instanceof PeerLinkException || cause instanceof ProblemException)) {
      broken = cause instanceof RuntimeException known ? known : new IllegalStateException(cause);
    }
    return new byte[0];
  }

  private void close(Question question) {
    if (question.ask.soon()) {
      soonAsked = false;
      uncounted = false;
      told.clear();
    } else {
      idleAsked = false;
    }
  }

  /// An answer was lost, or there was none.
  private void fail(long pause) {
    endRound();
    pausedUntil = later(pause);
  }

  private long later(long pause) {
    return exchange.nanos() + pause;
  }

  /// A leader of an older version has no such calls.
  private static long pause(@Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    boolean older =
        cause instanceof ProblemException refusal
            && refusal.problem().kind() == Problem.Kind.NOT_FOUND;
    return older ? LONG_PAUSE : PAUSE;
  }

  /// Returns the calls that are to be broken off.
  private List<DelegatedCall> take(Question question, Answer answer) {
    int order = answer.session().compareTo(session);
    if (order > 0) {
      begin(answer.session(), question.asked);
    } else if (order < 0) {
      return List.of();
    }
    mayStartUntil = Math.max(mayStartUntil, question.asked + answer.lease());
    Duration ahead =
        Duration.between(clock.instant().truncatedTo(ChronoUnit.MILLIS), answer.time());
    for (Order one : answer.orders()) {
      DelegatedCall call = new DelegatedCall(this, session, one, ahead);
      calls.put(one.number(), call);
      unstarted.add(call);
    }
    return answer.aborted().stream().map(calls::get).filter(Objects::nonNull).toList();
  }

  /// The calls that wait for leave to start, when there is.
  private List<DelegatedCall> startable() {
    long now = exchange.nanos();
    if (unstarted.isEmpty() || now < mayStartUntil) {
      List<DelegatedCall> all = unstarted;
      unstarted = new ArrayList<>();
      return all;
    }
    return List.of();
  }

  synchronized boolean mayStart(DelegationSession asked) {
    return !stopping && session.equals(asked) && exchange.nanos() < mayStartUntil;
  }

  void report(DelegatedCall call, Report report) {
    synchronized (this) {
      if (!call.session().equals(session) || calls.remove(call.number()) == null) {
        return;
      }
      untold.add(report);
    }
    work();
  }
}
