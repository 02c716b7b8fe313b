package io.scheduleddb.web.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.schedule.WorkMeter;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class RequestWorkTest {
  private static final NamespaceName TEAM = new NamespaceName("team");
  private static final int HALF = (int) (RequestWork.MAX_STEPS / 2);

  private final RequestWork work = new RequestWork();

  private static boolean charge(int steps) {
    WorkMeter.current().charge(steps);
    return true;
  }

  private static Problem refusal(Supplier<Boolean> request) {
    return assertThrows(ProblemException.class, request::get).problem();
  }

  @Test
  void allCalculationsOfARequestShareOneLimit() {
    Problem problem = refusal(() -> work.run(TEAM, () -> charge(2 * HALF) && charge(1)));
    assertEquals(Problem.Kind.INVALID_REQUEST, problem.kind());
    assertTrue(problem.detail().contains("steps of schedule calculation"), problem.detail());
    assertTrue(work.run(TEAM, () -> charge(2 * HALF)));
  }

  @Test
  void workersChargeTheirRequest() {
    Supplier<Boolean> request =
        () -> {
          SharedWorkMeter shared = new SharedWorkMeter(WorkMeter.current());
          shared.run(() -> charge(HALF));
          shared.run(() -> charge(HALF));
          return charge(1);
        };
    assertEquals(Problem.Kind.INVALID_REQUEST, refusal(() -> work.run(TEAM, request)).kind());
  }

  @Test
  void expensiveRequestsWaitOnlyForThoseOfTheirOwnNamespace() {
    Supplier<Boolean> whileFull =
        () -> {
          assertTrue(work.run(TEAM, () -> charge(100)), "a cheap request needs no permit");
          assertTrue(work.run(new NamespaceName("other"), () -> charge(HALF)));
          // The interrupt ends the wait for a permit, as its timeout would.
          Thread.currentThread().interrupt();
          Problem problem = refusal(() -> work.run(TEAM, () -> charge(HALF)));
          assertTrue(Thread.interrupted());
          assertEquals(Problem.Kind.UNAVAILABLE, problem.kind());
          return true;
        };
    assertEquals(2, RequestWork.MAX_EXPENSIVE);
    work.run(TEAM, () -> charge(HALF) && work.run(TEAM, () -> charge(HALF) && whileFull.get()));
    assertTrue(work.run(TEAM, () -> charge(HALF)), "the permits were returned");
  }
}
