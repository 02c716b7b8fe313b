package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.spring.JobDeclarations;
import io.scheduleddb.spring.ScheduledDbJobs;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import shop.Invoices.Order;

@SpringBootTest
class InvoicesTest {
  @RegisterExtension
  static final ScheduledDbExtension scheduler =
      ScheduledDbExtension.startingAt("2027-03-01T00:00:00Z");

  @Autowired ScheduledDbJobs jobs;
  @Autowired Invoices invoices;

  @DynamicPropertySource
  static void connect(DynamicPropertyRegistry properties) {
    properties.add("scheduled-db.url", scheduler::url);
  }

  @BeforeEach
  void declareJobs(@Autowired JobDeclarations declarations) {
    declarations.synchronize();
  }

  @Test
  void returnsTheInvoice() {
    assertEquals(
        "INV-1", jobs.enqueue(Invoices.SEND, new Order(1)).result(Duration.ofSeconds(30)).number());
  }

  @Test
  void sendsADelayedInvoiceWhenItIsDue() {
    var invoice = jobs.enqueue(Invoices.SEND, new Order(2), Duration.ofDays(30));
    scheduler.advance(Duration.ofDays(29));
    assertFalse(invoices.sent.contains(2L));
    scheduler.advance(Duration.ofDays(1));
    assertTrue(invoices.sent.contains(2L));
    assertEquals("INV-2", invoice.result(Duration.ZERO).number());
  }
}
