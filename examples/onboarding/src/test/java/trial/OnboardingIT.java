package trial;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.client.NewJob;
import io.scheduleddb.junit.ScheduledDbExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OnboardingIT {
  private static final Instant START = Instant.parse("2027-03-01T00:00:00Z");

  @RegisterExtension
  static final ScheduledDbExtension scheduler = ScheduledDbExtension.startingAt(START);

  @Test
  void sendsEachEmailOnceOnItsDay() {
    List<String> sent = new CopyOnWriteArrayList<>();
    Set<String> subscribers = ConcurrentHashMap.newKeySet();
    Onboarding.Mailer mailer =
        (user, template, key) ->
            sent.add(template + " on day " + Duration.between(START, scheduler.now()).toDays());
    scheduler.startWorker(
        scheduler
            .client()
            .worker("mail")
            .handle("onboard", String.class, new Onboarding(mailer, subscribers::contains)));
    scheduler.client().jobs().create(NewJob.now().queue("mail").handler("onboard").payload("ada"));

    scheduler.advance(Duration.ofDays(10));
    subscribers.add("ada");
    scheduler.advance(Duration.ofDays(21));

    assertEquals(List.of("welcome on day 0", "tips on day 3", "thanks on day 30"), sent);
  }
}
