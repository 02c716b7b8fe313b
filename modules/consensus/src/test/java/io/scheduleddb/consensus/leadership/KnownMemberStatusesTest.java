package io.scheduleddb.consensus.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.log.MemberStatus;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KnownMemberStatusesTest {
  private long nanos;

  @Test
  void aReportExpiresWithItsTermAndAfterThreeSeconds() {
    KnownMemberStatuses known = new KnownMemberStatuses(() -> nanos);
    Map<String, MemberStatus> report = Map.of("n2~a", MemberStatus.DOWN);
    known.observe(7, report);
    nanos += Duration.ofMillis(2_999).toNanos();
    assertEquals(report, known.in(7));
    assertEquals(Map.of(), known.in(8));
    nanos += Duration.ofMillis(1).toNanos();
    assertEquals(Map.of(), known.in(7));
  }
}
