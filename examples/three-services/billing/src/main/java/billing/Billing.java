package billing;

import io.scheduleddb.client.Task;
import io.scheduleddb.spring.JobHandler;
import io.scheduleddb.spring.ScheduledDbJobs;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

@SpringBootApplication
public class Billing {
  record Charge(int order, int cents) {}

  record Parcel(int order) {}

  static final Task<Parcel, Void> PACK = Task.of("pack", Parcel.class).withQueue("shipping");

  private final JdbcTemplate jdbc;
  private final ScheduledDbJobs jobs;

  Billing(JdbcTemplate jdbc, ScheduledDbJobs jobs) {
    this.jdbc = jdbc;
    this.jobs = jobs;
  }

  public static void main(String[] args) {
    SpringApplication.run(Billing.class, args);
  }

  @JobHandler("charge")
  @Transactional
  void charge(Charge charge) {
    // A retry after the commit finds the payment, and enqueues nothing.
    String insert = "INSERT INTO payments VALUES (?, ?) ON CONFLICT DO NOTHING";
    if (jdbc.update(insert, charge.order(), charge.cents()) == 1) {
      jobs.enqueue(PACK, new Parcel(charge.order()));
      System.out.println("billing: charged order " + charge.order());
    }
  }
}
