package trial;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.WorkHandler;
import java.time.Duration;
import java.util.function.Predicate;

/** Sends the emails of a 30-day trial. */
public record Onboarding(Mailer mailer, Predicate<String> hasSubscribed)
    implements WorkHandler.Typed<String> {
  /** An email service that ignores a repeated key. */
  public interface Mailer {
    void send(String user, String template, String idempotencyKey);
  }

  @Override
  public void handle(String user, JobContext job) throws Exception {
    mail(user, "welcome", job);
    job.sleep("until-day-3", Duration.ofDays(3));
    mail(user, "tips", job);
    job.sleep("until-day-30", Duration.ofDays(27));
    // The decision is a step, so that a retry takes the same branch.
    boolean subscribed = job.step("subscribed", Boolean.class, () -> hasSubscribed.test(user));
    mail(user, subscribed ? "thanks" : "trial-ended", job);
  }

  private void mail(String user, String template, JobContext job) throws Exception {
    job.step(template, () -> mailer.send(user, template, job.idempotencyKey(template)));
  }
}
