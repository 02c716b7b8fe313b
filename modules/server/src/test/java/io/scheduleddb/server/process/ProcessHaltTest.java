package io.scheduleddb.server.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class ProcessHaltTest {
  @Test
  void listsCausesOnOneLineWithoutDuplicates() {
    Exception disk = new IOException("No space left\non device");
    Exception log = new IllegalStateException("the log can't be written", disk);
    assertEquals(
        "java.lang.IllegalStateException: the log can't be written"
            + " <- java.io.IOException: No space left on device",
        ProcessHalt.chain(log));
    Exception wrapped = new RuntimeException("commit: " + disk.getMessage(), disk);
    assertEquals(
        "java.lang.RuntimeException: commit: No space left on device", ProcessHalt.chain(wrapped));
  }

  @Test
  void omitsTheClassOfAFailureThatTheNodeDetected() {
    Exception taken = new IllegalStateException("can't listen on 127.0.0.1:8080: is it taken?");
    assertEquals("can't listen on 127.0.0.1:8080: is it taken?", ProcessHalt.describe(taken));
    Exception deeper = new IllegalStateException("can't begin", taken);
    assertEquals(ProcessHalt.chain(deeper), ProcessHalt.describe(deeper));
  }
}
