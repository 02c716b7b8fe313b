package io.scheduleddb.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class FileDescriptorBudgetTest {
  private static final FileDescriptorBudget WANTED = new FileDescriptorBudget(8192, 1024, 512);

  @Test
  void changesNothingWhenThereAreEnoughDescriptors() {
    assertEquals(WANTED, WANTED.within(1 << 20));
    assertEquals(WANTED, WANTED.within(FileDescriptorBudget.OWN + 8192 + 1024 + 512));
  }

  @Test
  void givesClientsTheDescriptorsThatCallsDoNotNeed() {
    assertEquals(new FileDescriptorBudget(2400, 1024, 512), WANTED.within(4096));
    assertEquals(new FileDescriptorBudget(432, 288, 144), WANTED.within(1024));
  }

  @Test
  void neverExceedsTheLimit() {
    for (int files = 200; files < 12_000; files += 7) {
      FileDescriptorBudget budget = WANTED.within(files);
      int all = budget.connections() + budget.calls() + budget.idleCalls();
      assertTrue(all <= files - FileDescriptorBudget.OWN, files + ": " + budget);
    }
  }

  @Test
  void readsTheLimitOfThisProcess() {
    assertTrue(FileDescriptorBudget.limit() > 100);
  }
}
