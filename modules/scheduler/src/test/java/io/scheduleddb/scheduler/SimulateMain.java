package io.scheduleddb.scheduler;

import io.scheduleddb.testkit.fuzzing.Simulate;

/// The entry point of `scripts/simulate`.
public final class SimulateMain {
  private SimulateMain() {}

  public static void main(String[] arguments) {
    System.exit(Simulate.run(new TestSchedulers(), arguments));
  }
}
