package io.scheduleddb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import org.junit.jupiter.api.Test;

class SimulatedFenceWindowTest {
  @Test
  void simulationsUseTheSameWindowAsTheLog() {
    assertEquals(ConsensusOptions.Pace.DEFAULT.fence(), SimulationSettings.FENCE);
  }
}
