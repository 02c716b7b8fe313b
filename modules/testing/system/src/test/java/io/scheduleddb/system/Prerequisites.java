package io.scheduleddb.system;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import org.junit.jupiter.api.Assumptions;

/// Skips tests whose optional tools are missing.
final class Prerequisites {
  private Prerequisites() {}

  /// Skips the test unless all these programs are installed. In CI, the test fails instead.
  ///
  /// An `@AfterAll` method runs even when `@BeforeAll` was skipped, so it must tolerate fields that
  /// were never set.
  static void require(ExternalProgram... programs) {
    String missing = ExternalProgram.missing(programs);
    Assumptions.assumeTrue(missing == null, missing);
  }
}
