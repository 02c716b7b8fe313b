package shop;

import io.scheduleddb.client.Jobs;
import io.scheduleddb.client.NewJob;
import java.time.Duration;
import java.time.ZoneId;

/** Schedules coffee every Monday, a bill on the last day of the month, and a payment reminder. */
public class Subscriptions {
  private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

  private final Jobs jobs;
  private final String shop;

  /**
   * @param shop the shop's base URL, with a trailing slash
   */
  public Subscriptions(Jobs jobs, String shop) {
    this.jobs = jobs;
    this.shop = shop;
  }

  public void begin(String customer) {
    schedule(customer + "-coffee", NewJob.cron("0 9 * * MON", ZONE), "coffee");
    schedule(customer + "-bill", NewJob.cron("0 18 L * *", ZONE), "bill");
  }

  public void billed(String customer) {
    schedule(customer + "-reminder", NewJob.in(Duration.ofDays(14)), "reminder");
  }

  public void paid(String customer) {
    jobs.delete(customer + "-reminder");
  }

  private void schedule(String id, NewJob job, String path) {
    jobs.replace(id, job.webhookUrl(shop + path));
  }
}
