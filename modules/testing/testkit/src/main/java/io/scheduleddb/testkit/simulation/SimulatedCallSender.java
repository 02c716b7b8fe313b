package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Target;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Makes calls to simulated receivers. A call goes through four steps, each at its own instant: it
/// connects, checks that it may start, arrives, and gets a response. Delayed steps run only in
/// [#work].
public final class SimulatedCallSender implements CallSender {
  /// Receivers repeat the value of this request header in their response body.
  public static final String ECHOED_HEADER = "X-Echo";

  private static final int ABORTED = -1;

  private final World world;
  private List<Call> calls = new ArrayList<>();
  private Duration connectionDelay = Duration.ZERO;

  /// The call sender's environment.
  ///
  /// @param time the simulation time
  /// @param clock the node's clock, which timestamps results
  /// @param connecting how long the next connection takes
  /// @param connection the error of the next connection, or null if it succeeds
  public record World(
      InstantSource time,
      InstantSource clock,
      Supplier<Duration> connecting,
      Supplier<@Nullable ErrorType> connection,
      Receiver receiver) {

    /// Creates an environment in which every connection succeeds.
    public World(
        InstantSource time, InstantSource clock, Supplier<Duration> connecting, Receiver receiver) {
      this(time, clock, connecting, () -> null, receiver);
    }
  }

  /// Returns the response to a call that arrives now, or null to never respond.
  @FunctionalInterface
  public interface Receiver {
    @Nullable Response receive(Delivery delivery);
  }

  /// A receiver's response and its delay. Status 0 means that the call times out.
  public record Response(int status, Duration after, @Nullable Duration retryAfter) {
    public Response(int status, Duration after) {
      this(status, after, null);
    }

    @Nullable ErrorType error() {
      return switch (status) {
        case ABORTED -> ErrorType.CANCELLED;
        case 0 -> ErrorType.TIMEOUT;
        default -> status / 100 == 2 ? null : ErrorType.HTTP_ERROR;
      };
    }
  }

  /// A call in flight.
  ///
  /// @param startedAt the start time, by the node's clock
  /// @param response null before the request is sent, or if the receiver never responds
  /// @param due the time of the call's next event, or null if there is none
  private record Call(
      Delivery delivery,
      Caller caller,
      Instant startedAt,
      @Nullable Response response,
      @Nullable Instant due) {}

  public SimulatedCallSender(World world) {
    this.world = world;
  }

  /// Sets the extra time that each new call takes to connect.
  public void delayConnections(Duration delay) {
    connectionDelay = delay;
  }

  @Override
  public Ongoing deliver(Delivery delivery, Caller caller) {
    Duration connecting = world.connecting.get().plus(connectionDelay);
    Instant at = world.time.instant().plus(connecting);
    Call call = new Call(delivery, caller, world.clock.instant(), null, at);
    if (connecting.isZero()) {
      runNextStep(call);
    } else {
      calls.add(call);
    }
    return () -> cut(each -> each.caller.equals(caller));
  }

  private void runNextStep(Call call) {
    if (call.response != null) {
      call.caller.ended(result(call, call.response.error(), call.response));
    } else {
      connect(call);
    }
  }

  private void connect(Call call) {
    ErrorType broken = world.connection.get();
    if (broken != null) {
      call.caller.ended(result(call, broken, new Response(0, Duration.ZERO)));
    } else if (call.caller.mayStart()) {
      Response response = world.receiver.receive(call.delivery);
      Instant end = response == null ? null : world.time.instant().plus(response.after);
      calls.add(new Call(call.delivery, call.caller, call.startedAt, response, end));
    } else {
      call.caller.withheld();
    }
  }

  /// Runs the due events and returns whether there were any.
  public boolean work() {
    Instant now = world.time.instant();
    if (next().isAfter(now)) {
      return false;
    }
    List<Call> due = new ArrayList<>();
    List<Call> left = new ArrayList<>();
    calls.forEach(call -> (call.due == null || call.due.isAfter(now) ? left : due).add(call));
    calls = left;
    due.forEach(this::runNextStep);
    return true;
  }

  /// Returns the time of the next event, or [Instant#MAX] if there is none.
  public Instant next() {
    Instant next = Instant.MAX;
    for (Call call : calls) {
      next = call.due != null && call.due.isBefore(next) ? call.due : next;
    }
    return next;
  }

  /// Aborts all calls in flight, as a shutdown does.
  public void cut() {
    cut(_ -> true);
  }

  private void cut(Predicate<Call> which) {
    Instant now = world.time.instant();
    Response cut = new Response(ABORTED, Duration.ZERO);
    calls.replaceAll(call ->
        which.test(call) ? new Call(call.delivery, call.caller, call.startedAt, cut, now) : call);
  }

  /// Reports all calls in flight as lost, as if `node` had been making them for the leader.
  public void lose(String node) {
    List<Call> lost = calls;
    calls = new ArrayList<>();
    lost.forEach(call -> call.caller.lost(node));
  }

  /// Drops all calls without reporting results, as a crash does.
  public void forget() {
    calls.clear();
  }

  private Attempt.Result result(Call call, @Nullable ErrorType error, Response response) {
    int status = Math.max(0, response.status);
    Instant endedAt = world.clock.instant();
    return new Attempt.Result(
        call.startedAt,
        endedAt,
        status,
        status == 0 ? null : echoed(call.delivery),
        error,
        null,
        response.retryAfter);
  }

  /// Returns the value of [#ECHOED_HEADER], or null if the call doesn't have that header.
  public static @Nullable String echoed(Delivery delivery) {
    for (Target.Header header : delivery.target().headers()) {
      if (header.name().equals(ECHOED_HEADER)) {
        return header.value();
      }
    }
    return null;
  }

  @Override
  public void drain(Duration timeout) {}

  @Override
  public void close() {}
}
