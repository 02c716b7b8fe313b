package io.scheduleddb.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.Job;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.PayloadCodec;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

/** An upgrade of the starter changes only a job's DST rules, which keeps an operator's changes. */
class DeclarationTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final String NIGHTLY = "0 30 2 * * *";
  private static final String HOURLY = "0 30 * * * *";

  private static NewJob declared(String cron) {
    return CronSchedule.job(cron, BERLIN).orElseThrow();
  }

  private static boolean isUpgrade(NewJob before, NewJob after) {
    NewJob labeled =
        new Declaration(before.toJson(PayloadCodec.plain())).job(new ApplicationQueue("shop"), "1");
    Job stored = new Job(labeled.toJson(PayloadCodec.plain()));
    return new Declaration(after.toJson(PayloadCodec.plain())).upgrade(stored, "2").isPresent();
  }

  @Test
  void recognizesAFixedHourThatRanTwice() {
    assertTrue(isUpgrade(declared(NIGHTLY).set("dst_overlap", "twice"), declared(NIGHTLY)));
  }

  @Test
  void recognizesAPeriodicJobWithoutDstRules() {
    assertTrue(
        isUpgrade(NewJob.cron(HOURLY, BERLIN).set("cron_dialect", "spring"), declared(HOURLY)));
  }

  @Test
  void aNewAttributeIsNoUpgrade() {
    assertFalse(isUpgrade(declared(NIGHTLY), declared(NIGHTLY).set("dst_overlap", "twice")));
    assertFalse(isUpgrade(declared(NIGHTLY).set("dst_overlap", "twice"), declared("@daily")));
  }
}
