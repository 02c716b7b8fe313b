package io.scheduleddb.scheduler.testclock;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.service.TestClock.Move;
import io.scheduleddb.api.service.TestClock.Moved;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/// A move of the test clock that is in progress. Confined to one thread.
final class ClockMove {
  /// The latest time to which the clock can move. Later instants are reserved as placeholders for
  /// the start times of parked and queued entries.
  static final Instant LATEST = Instant.parse("9999-01-01T00:00:00Z");

  private final Instant to;
  private final Move wanted;
  private final long callsBefore;
  private final CompletableFuture<Moved> end = new CompletableFuture<>();
  private long stops;

  /// Starts a move.
  ///
  /// @param from the clock's current time
  /// @param calls the number of calls made so far
  /// @throws ProblemException if the target is in the past or too far in the future
  ClockMove(Move wanted, Instant from, long calls) {
    this.to = target(wanted, from);
    this.wanted = wanted;
    this.callsBefore = calls;
  }

  private static Instant target(Move wanted, Instant from) {
    Duration by = wanted.by() == null ? Duration.ZERO : wanted.by();
    Instant to = wanted.to() == null ? from.plus(by) : wanted.to();
    if (to.isBefore(from)) {
      throw new ProblemException(
          Problem.field(
              "/now",
              "the clock is at "
                  + from
                  + " and moves only forward, because deliveries can't be undone;"
                  + " POST /test/reset deletes all data and resets the clock"));
    }
    if (to.isAfter(LATEST)) {
      String field = wanted.to() == null ? "/advance" : "/now";
      throw new ProblemException(Problem.field(field, "must not move the clock past " + LATEST));
    }
    return to;
  }

  /// Counts a stop of the clock toward the limit.
  void countStop() {
    stops++;
  }

  boolean isOutage() {
    return wanted.outage();
  }

  /// Returns the time at which the clock stops next, given that the next work is due at `due`.
  Instant stop(Instant due) {
    return wanted.outage() || to.isBefore(due) ? to : due;
  }

  /// Returns whether the move has ended, and if so, completes its future.
  ///
  /// @param calls the number of calls made since the node started
  boolean isOver(Instant now, long calls) {
    long made = calls - callsBefore;
    if (!now.isBefore(to)) {
      end.complete(new Moved(now, made));
    } else if (Math.max(made, stops) >= wanted.mostCalls()) {
      // The limit also applies to the number of clock stops. Otherwise it wouldn't bound the work
      // for jobs without a URL, which make no calls.
      end.completeExceptionally(tooFar(now));
    }
    return end.isDone();
  }

  private ProblemException tooFar(Instant now) {
    return new ProblemException(
        Problem.of(
            Problem.Kind.CAPACITY,
            "the clock stopped at "
                + now
                + " on its way to "
                + to
                + ", because max_calls was reached: "
                + wanted.mostCalls()
                + ". Advance it again, or raise max_calls"));
  }

  /// Returns the error for a request to move the clock while this move is in progress.
  ProblemException busy() {
    return new ProblemException(
        Problem.of(
            Problem.Kind.CONFLICT,
            "the clock is already being moved to "
                + to
                + ": wait for that request to finish. A receiver that is called during a move"
                + " can't move the clock"));
  }

  void fail(ProblemException why) {
    end.completeExceptionally(why);
  }

  CompletableFuture<Moved> end() {
    return end;
  }
}
