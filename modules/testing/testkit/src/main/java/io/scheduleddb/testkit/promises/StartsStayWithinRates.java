package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.dependency.JobGraph.Step;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// In any interval, a queue or key starts at most its burst plus what its rate allows in that time.
final class StartsStayWithinRates extends OrderPromise {
  /// Start times are rounded to milliseconds, and a call starts no earlier than 1 ms after its
  /// admission.
  private static final Duration ROUNDING = Duration.ofMillis(2);

  private final List<Start> starts = new ArrayList<>();

  @Override
  void applied(Command command, Reply reply, LeaseModel model) {
    if (command instanceof QueueCommand.PutQueue put) {
      starts.removeIf(start -> start.placement().name().equals(put.queue().name()));
    }
  }

  @Override
  void stepped(Step step, LeaseModel model, JobStore.Reader store) {
    for (Start start : step.starts()) {
      starts.add(start);
      List<Start> inQueue =
          starts.stream().filter(it -> it.placement().name().equals(step.queue().name())).toList();
      checkRate(step.queue().rate(), inQueue);
      String key = start.placement().key();
      if (key != null) {
        checkRate(
            step.queue().rateOf(key),
            inQueue.stream().filter(it -> key.equals(it.placement().key())).toList());
      }
    }
  }

  private void checkRate(Queue.@Nullable Rate rate, List<Start> counted) {
    if (rate == null) {
      return;
    }
    int burst = Math.max(1, rate.burst());
    for (int i = 0; i < counted.size() - burst; i++) {
      Duration needed = rate.gap().multipliedBy(counted.size() - i - burst).minus(ROUNDING);
      check(
          !counted.get(i).at().plus(needed).isAfter(counted.getLast().at()),
          "a rate limit is exceeded",
          rate,
          counted.get(i),
          counted.getLast());
    }
  }
}
