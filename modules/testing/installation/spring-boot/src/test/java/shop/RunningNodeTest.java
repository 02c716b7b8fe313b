package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.NewJob;
import io.scheduleddb.junit.ScheduledDbExtension;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Uses a test node that is already running, as one in a container is. */
class RunningNodeTest {
  static final Instant START = Instant.parse("2020-01-01T00:00:00Z");

  @RegisterExtension
  static final ScheduledDbExtension scheduler =
      ScheduledDbExtension.startingAt(START)
          .connectTo(System.getProperty("running.url"))
          .withReceiverHost("127.0.0.2");

  @RepeatedTest(2)
  void eachTestStartsAfresh() {
    assertEquals(START, scheduler.now());
    scheduler
        .client()
        .jobs()
        .create(
            NewJob.in(Duration.ofDays(1))
                .id("report")
                .webhookUrl(scheduler.receiver().url("/report")));
    scheduler.advance(Duration.ofDays(1));
    var call = scheduler.receiver().assertCalls("/report", 1).get(0);
    assertTrue(call.headers().get("Host").get(0).startsWith("127.0.0.2:"));
  }

  @Test
  void settingsAreRejected() {
    var e =
        assertThrows(IllegalStateException.class, scheduler.withSetting("LOG_LEVEL", "info")::url);
    assertTrue(e.getMessage().endsWith("pass --log-level to scheduled-db dev instead"));
  }
}
