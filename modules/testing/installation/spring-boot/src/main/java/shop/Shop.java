package shop;

import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.spring.ScheduledDbJobs;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class Shop {
  /** Sends the next invoice, and exits. */
  public static void main(String[] args) {
    try (var context = SpringApplication.run(Shop.class, args)) {
      long sent = context.getBean(ScheduledDbClient.class).jobs().list(new JobFilter()).count();
      var jobs = context.getBean(ScheduledDbJobs.class);
      System.out.println(jobs.enqueue(Invoices.SEND, new Invoices.Order(sent + 1)).result());
    }
  }
}
