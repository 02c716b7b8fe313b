package io.scheduleddb.scheduler;

import static io.scheduleddb.api.log.LogPosition.RECOVERY_TERM_GAP;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.policy.DispatchRules;
import io.scheduleddb.scheduler.statemachine.SchedulerStateMachine;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// When a missing claim proves that an at-most-once call wasn't made. In each test, a job becomes
/// due under the grant of term 1, and the log has no claim for its call.
class ClaimTrustTest {
  private static final Instant DUE = Simulation.START.plusSeconds(1);
  private static final List<String> MEMBERS = List.of("n1", "n2", "n3");

  private final SchedulerOptions options =
      Simulation.options("n1", new Simulation.Limits(Duration.ofSeconds(10), 1, 1));
  private final MemoryJobStore store = new MemoryJobStore(new MemoryJobStore.Files());
  private final long slot = options.slots().of(DUE);
  private long index;

  private void apply(long term, Instant now, int format, Command command) {
    LogEntry entry = new LogEntry(new LogPosition(term, index++), now, List.of(command), format);
    var _ = SchedulerStateMachine.alone(options, store).apply(List.of(entry));
  }

  private void begin(int format) {
    apply(1, Simulation.START, format, JobSamples.atMostOnce("job", DUE));
    apply(1, Simulation.START, format, new SlotCommand.GrantSlot(slot, 1, MEMBERS));
  }

  /// Grants the slot again, and returns whether the call counts as possibly made.
  private boolean isUncertainIn(long term) {
    SlotCommand.GrantSlot command = new SlotCommand.GrantSlot(slot, term, MEMBERS);
    apply(term, DUE.plusSeconds(5), LogFormat.VERSION_1_1, command);
    Grant grant = store.reader().grants().getFirst();
    var due = store.reader().due(slot, null, 1, Long.MAX_VALUE).getFirst();
    return DispatchRules.earlierHolderMayHaveCalled(store.reader(), due.entry(), due.job(), grant);
  }

  @Test
  void aMissingClaimIsTrustedAfterAFailover() {
    begin(LogFormat.VERSION_1_1);
    assertFalse(isUncertainIn(2));
  }

  @Test
  void aMissingClaimIsNotTrustedAfterARecoveryEvenIfTheSameMembersHaveRejoined() {
    begin(LogFormat.VERSION_1_1);
    assertTrue(isUncertainIn(2 + RECOVERY_TERM_GAP));
    assertTrue(isUncertainIn(3 + RECOVERY_TERM_GAP), "after a further failover");
  }

  @Test
  void aMissingClaimIsNotTrustedIfTheSlotWasGrantedBeforeTheUpgrade() {
    begin(LogFormat.VERSION_1_0);
    assertTrue(isUncertainIn(2));
    assertTrue(isUncertainIn(3), "after a further failover");
  }
}
