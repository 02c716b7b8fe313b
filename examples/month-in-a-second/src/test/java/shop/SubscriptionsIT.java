package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.junit.ReceivedCall;
import io.scheduleddb.junit.ScheduledDbExtension;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SubscriptionsIT {
  @RegisterExtension
  static final ScheduledDbExtension scheduler =
      ScheduledDbExtension.startingAt("2027-03-01T00:00:00Z");

  private Subscriptions subscriptions;

  @BeforeEach
  void begin() {
    subscriptions = new Subscriptions(scheduler.client().jobs(), scheduler.receiver().url("/"));
    subscriptions.begin("ada");
  }

  /** Daylight saving time starts on March 28. */
  @Test
  void coffeeArrivesAtNineAcrossDaylightSavingTime() {
    scheduler.advance(Duration.ofDays(31));

    for (ReceivedCall call : scheduler.receiver().assertCalls("/coffee", 5)) {
      LocalTime time = LocalTime.ofInstant(call.scheduledAt(), ZoneId.of("Europe/Berlin"));
      assertEquals(LocalTime.of(9, 0), time);
    }
    scheduler.receiver().assertCalls("/bill", 1);
  }

  @Test
  void remindsOnlyCustomersWhoHaveNotPaid() {
    subscriptions.billed("ada");
    subscriptions.billed("bob");
    scheduler.advance(Duration.ofDays(13));
    subscriptions.paid("ada");
    scheduler.advance(Duration.ofDays(18));

    ReceivedCall reminder = scheduler.receiver().assertCalls("/reminder", 1).get(0);
    assertEquals("bob-reminder", reminder.jobId());
  }
}
