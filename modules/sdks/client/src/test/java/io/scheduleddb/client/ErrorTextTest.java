package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.text.ErrorText;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ErrorTextTest {
  @Test
  void namesEachCauseOnceOnOneLine() {
    assertEquals(
        "java.lang.IllegalStateException: no report; caused by java.lang.RuntimeException; caused by java.io.IOException: disk full",
        ErrorText.summary(
            new IllegalStateException(
                "no\n report", new RuntimeException(new IOException("disk full")))));
  }

  @Test
  void locatesAnExceptionWithoutAMessage() {
    String summary =
        ErrorText.summary(
            assertThrows(NullPointerException.class, () -> Objects.requireNonNull(null)));
    assertTrue(
        summary.matches("java.lang.NullPointerException at .*ErrorTextTest.java:\\d+\\)"), summary);
  }

  @Test
  void keepsTheRootOfAnyChainWithinTheLimits() {
    Throwable error = new IOException("disk full");
    for (int depth = 1; depth < 60; depth++) {
      error = new IllegalStateException(depth + "😀".repeat(3000), error);
      String trace = ErrorText.trace(error, 8192);
      String summary = ErrorText.summary(error);
      assertTrue(ErrorText.bytes(trace) <= 8192 && trace.contains("IOException: disk full"), trace);
      assertEquals(
          Math.min(depth, 39), trace.lines().filter(line -> line.startsWith("Caused by")).count());
      assertTrue(ErrorText.bytes(summary) <= 1024 && summary.endsWith("disk full"), summary);
    }
  }

  @Test
  void survivesCyclesAndBrokenMessages() {
    Throwable broken =
        new RuntimeException() {
          @Override
          public String getMessage() {
            throw new IllegalStateException();
          }
        };
    broken.initCause(new IOException("cycle", broken));
    broken.addSuppressed(new IOException("not closed"));
    assertEquals(
        List.of(
            broken.getClass().getName(),
            "Suppressed: java.io.IOException: not closed",
            "Caused by: java.io.IOException: cycle"),
        ErrorText.trace(broken, 8192).lines().filter(line -> !line.startsWith("\t")).toList());
  }
}
