package io.scheduleddb.scheduler;

import io.scheduleddb.testkit.fuzzing.Mutate;
import java.io.IOException;

/// The entry point of `scripts/mutate`.
public final class MutateMain {
  private MutateMain() {}

  public static void main(String[] arguments) throws IOException {
    System.exit(Mutate.run(new TestSchedulers(), arguments));
  }
}
