package io.scheduleddb.scheduler.delegation;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.scheduler.delegation.CallMessages.Ask;
import io.scheduleddb.scheduler.delegation.CallMessages.Order;
import io.scheduleddb.scheduler.delegation.CallMessages.Report;
import io.scheduleddb.scheduler.delegation.CallMessages.Response;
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

/// Makes calls for the leader while this node is a follower: polls for calls and reports their
/// results. Thread-safe.
///
/// One request is a long poll that waits at the leader until there is work. A second request, which
/// gets an immediate response, carries the results collected since the last one. Results therefore
/// travel in batches that grow with the load.
final class DelegatedCallRunner {
  /// The timeout of a long poll, which exceeds the longest time for which the leader holds a poll.
  private static final Duration LONG_POLL_TIMEOUT = Duration.ofSeconds(15);

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

  /// The delays before the next request, in nanoseconds, for three cases: the leader gave no
  /// permit, a request failed, or the two nodes are incompatible.
  private static final long NO_PERMIT_DELAY = 20_000_000;

  private static final long FAILURE_DELAY = 250_000_000;
  private static final long INCOMPATIBLE_DELAY = 10_000_000_000L;

  /// The maximum number of results per request.
  private static final int MAX_REPORTS = 1_000;

  private final CallExchange exchange;
  private final CallSender callSender;
  private final SecretCipher cipher;
  private final InstantSource clock;
  private final Self self;
  private final Map<Long, DelegatedCall> calls = new HashMap<>();
  private List<DelegatedCall> unstarted = new ArrayList<>();

  /// `reporting` holds the results in the request that is in flight, and `unreported` holds the
  /// results that haven't been sent yet.
  private final List<Report> reporting = new ArrayList<>();

  private final List<Report> unreported = new ArrayList<>();
  private long leader = CallExchange.NOBODY;
  private DelegationSession session = new DelegationSession(CallExchange.NOBODY, 0);
  private long mayStartUntil;
  private boolean longPollInFlight;
  private boolean immediateInFlight;

  /// The current round. It increases after each lost response, so that late responses can be
  /// recognized.
  private long round;

  /// Whether the list of this node's calls still has to be sent in this round.
  private boolean mustListCalls;

  private long pausedUntil;
  private boolean stopping;
  private volatile @Nullable RuntimeException broken;

  /// The identity of this delegate.
  ///
  /// @param process a number that is unique among the processes of this node
  /// @param capacity how many calls this node can make concurrently
  record Self(String node, long process, int capacity) {}

  private record Request(long leader, long asked, Ask ask) {
    Duration timeout() {
      return ask.immediate() ? REQUEST_TIMEOUT : LONG_POLL_TIMEOUT;
    }
  }

  DelegatedCallRunner(
      CallExchange exchange,
      CallSender callSender,
      SecretCipher cipher,
      InstantSource clock,
      Self self) {
    this.exchange = exchange;
    this.callSender = callSender;
    this.cipher = cipher;
    this.clock = clock;
    this.self = self;
  }

  /// Stops accepting calls. Calls that were received but haven't started are not started.
  synchronized void stop() {
    stopping = true;
  }

  /// Returns whether the leader has the results of all calls.
  synchronized boolean isDone() {
    return calls.isEmpty() && unreported.isEmpty() && reporting.isEmpty();
  }

  synchronized int calls() {
    return calls.size();
  }

  /// Returns the time until the next step is needed, in nanoseconds, unless an event occurs first.
  synchronized long idleNanos() {
    return leader == CallExchange.NOBODY || !isUrgent()
        ? Long.MAX_VALUE
        : Math.max(NO_PERMIT_DELAY, pausedUntil - exchange.nanos());
  }

  /// Sends the requests that are due.
  ///
  /// @throws RuntimeException if an unexpected failure occurred on another thread
  void step() {
    RuntimeException failure = broken;
    if (failure != null) {
      throw failure;
    }
    work();
  }

  private void work() {
    for (Request request = next(); request != null; request = next()) {
      Request asked = request;
      var _ =
          exchange
              .ask(CallMessages.write(asked.ask), asked.timeout())
              .whenComplete((response, failure) -> responded(asked, response, failure))
              .exceptionally(this::saveFailure);
    }
  }

  private synchronized @Nullable Request next() {
    long now = exchange.nanos();
    long term = exchange.leader();
    if (term != leader) {
      leader = term;
      pausedUntil = now;
      if (term != CallExchange.NOBODY && session.epoch() != term) {
        // Start a new session only for a new term. The session is already in this term if the same
        // leader has become reachable again, or if the new leader's response arrived before this
        // node learned of the election.
        begin(new DelegationSession(CallExchange.NOBODY, 0), now);
      }
      endRound();
    }
    if (leader == CallExchange.NOBODY || now < pausedUntil) {
      return null;
    }
    if (!immediateInFlight && isUrgent()) {
      immediateInFlight = true;
      return new Request(leader, now, ask(true));
    }
    if (!longPollInFlight && !mustListCalls && !stopping) {
      longPollInFlight = true;
      return new Request(leader, now, ask(false));
    }
    return null;
  }

  private boolean isUrgent() {
    return !unreported.isEmpty() || !unstarted.isEmpty() || mustListCalls;
  }

  /// Starts a new session. The leader no longer waits for the calls of the previous one.
  private void begin(DelegationSession next, long now) {
    session = next;
    mayStartUntil = now;
    calls.clear();
    unstarted.clear();
    reporting.clear();
    unreported.clear();
  }

  /// Starts a new round. Responses to the requests of earlier rounds are ignored from now on.
  private void endRound() {
    round++;
    mustListCalls = true;
    longPollInFlight = false;
    immediateInFlight = false;
    unreported.addAll(0, reporting);
    reporting.clear();
  }

  private Ask ask(boolean immediate) {
    if (immediate) {
      List<Report> now = unreported.subList(0, Math.min(unreported.size(), MAX_REPORTS));
      reporting.addAll(now);
      now.clear();
    }
    Set<Long> kept = null;
    if (mustListCalls) {
      kept = new HashSet<>(calls.keySet());
      for (Report report : unreported) {
        kept.add(report.number());
      }
    }
    List<Report> reports = immediate ? List.copyOf(reporting) : List.of();
    return new Ask(
        self.node, self.process, stopping ? 0 : self.capacity, immediate, round, kept, reports);
  }

  private void responded(Request request, byte @Nullable [] bytes, @Nullable Throwable failure) {
    List<DelegatedCall> start = List.of();
    List<DelegatedCall> abort = List.of();
    synchronized (this) {
      if (request.leader != leader || request.ask.round() != round) {
        return;
      }
      try {
        if (bytes == null) {
          fail(pause(failure));
        } else {
          Response response = CallMessages.readResponse(bytes, cipher);
          close(request);
          abort = take(request, response);
          start = startable();
          pausedUntil =
              unstarted.isEmpty() || response.permit() > 0 ? pausedUntil : later(NO_PERMIT_DELAY);
        }
      } catch (UnreadableMessageException | IllegalArgumentException | ProblemException e) {
        Event.of("calls-not-understood")
            .with("reason", String.valueOf(e.getMessage()))
            .warn(
                "cannot read the leader's response; this node is not making calls for the leader");
        fail(INCOMPATIBLE_DELAY);
      }
    }
    abort.forEach(DelegatedCall::abort);
    start.forEach(call -> call.start(callSender));
    work();
  }

  /// Saves an unexpected failure for [#step] to throw. A failed request is expected and is ignored.
  private byte[] saveFailure(Throwable thrown) {
    Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
    if (!(cause instanceof PeerLinkException || cause instanceof ProblemException)) {
      broken = cause instanceof RuntimeException known ? known : new IllegalStateException(cause);
    }
    return new byte[0];
  }

  private void close(Request request) {
    if (request.ask.immediate()) {
      immediateInFlight = false;
      mustListCalls = false;
      reporting.clear();
    } else {
      longPollInFlight = false;
    }
  }

  /// Starts a new round after a request failed or its response was lost.
  private void fail(long pause) {
    endRound();
    pausedUntil = later(pause);
  }

  private long later(long pause) {
    return exchange.nanos() + pause;
  }

  /// Returns the delay after a failure. A 404 means that the leader runs a release that doesn't
  /// support delegation.
  private static long pause(@Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    boolean older =
        cause instanceof ProblemException refusal
            && refusal.problem().kind() == Problem.Kind.NOT_FOUND;
    return older ? INCOMPATIBLE_DELAY : FAILURE_DELAY;
  }

  /// Accepts the calls and the permit in a response. Returns the calls to abort.
  private List<DelegatedCall> take(Request request, Response response) {
    int order = response.session().compareTo(session);
    if (order > 0) {
      begin(response.session(), request.asked);
    } else if (order < 0) {
      return List.of();
    }
    mayStartUntil = Math.max(mayStartUntil, request.asked + response.permit());
    Duration ahead =
        Duration.between(clock.instant().truncatedTo(ChronoUnit.MILLIS), response.time());
    for (Order one : response.orders()) {
      DelegatedCall call = new DelegatedCall(this, session, one, ahead);
      calls.put(one.number(), call);
      unstarted.add(call);
    }
    return response.aborted().stream().map(calls::get).filter(Objects::nonNull).toList();
  }

  /// If the permit is valid, removes and returns the calls that were waiting for it.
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
      unreported.add(report);
    }
    work();
  }
}
