package io.scheduleddb.sdk.worker;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Runs handlers whose calls differ between passes.
class ChangedHandlersIT extends ExplicitCallsFixture {
  private volatile WorkHandler deployed;

  @Test
  void aRenamedStepStopsBeforeItsEffectUntilTheOldOneIsRetired() {
    deployed = job -> job.all(() -> note(job, "charge"), () -> job.sleep("trial", HOUR));
    start("a", job -> deployed.handle(job));
    WorkHandler renamed = job -> note(job, job.changed("tip") ? "tip" : "bill");
    deployed = renamed;
    NODE.advance(HOUR);
    String error = execution("a").attempts().getFirst().errorMessage().orElseThrow();
    assertTrue(error.contains("calls \"bill\" before it has reached \"charge\""), error);

    deployed =
        job -> {
          job.retire("charge");
          renamed.handle(job);
        };
    NODE.advance(HOUR);
    assertCompletedWith("charge", "bill");
  }

  @Test
  void aRetryThatNeverReachesItsFailedStepWarns() {
    start(
        "a",
        job -> {
          for (String user : effects.isEmpty() ? List.of("ada", "bob") : List.of("bob")) {
            job.step(
                "send",
                () -> {
                  if (user.equals("bob")) {
                    throw new IOException("down");
                  }
                  effects.add(user);
                });
          }
        });
    NODE.advance(HOUR);

    assertCompletedWith("ada");
    Await.LONG.untilEquals("the warnings", 1, warnings::size);
    assertTrue(warnings.removeFirst().contains("without reaching the step \"send\""));
  }
}
