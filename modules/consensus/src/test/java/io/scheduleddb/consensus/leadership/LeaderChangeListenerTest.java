package io.scheduleddb.consensus.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

final class LeaderChangeListenerTest {
  private final AtomicInteger changes = new AtomicInteger();
  private final LeaderChangeListener leader = new LeaderChangeListener(changes::incrementAndGet);

  private int after(String id) {
    leader.is(RaftPeerId.valueOf(id));
    return changes.get();
  }

  @Test
  void onlyADifferentLeaderCountsAsAChange() {
    assertEquals(0, after("n1~a"));
    assertEquals(0, after("n1~a"));
    assertEquals(1, after("n2~a"));
    assertEquals(2, after("n1~a"));
  }
}
