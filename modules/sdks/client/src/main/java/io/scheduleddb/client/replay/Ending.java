package io.scheduleddb.client.replay;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Why a pass starts nothing further. */
sealed interface Ending {
  /**
   * The execution waits.
   *
   * @param delay the longest time until the next pass, or null for the end of a wait
   */
  record Suspend(List<Map<String, Object>> waits, @Nullable Duration delay) implements Ending {
    static final Suspend IMMEDIATE = new Suspend(List.of(), Duration.ZERO);

    boolean isOnlySnooze() {
      return waits.isEmpty() && !equals(IMMEDIATE);
    }
  }

  /** The attempt fails with an error that the handler doesn't see. */
  record Retry(@Nullable String step, Throwable error) implements Ending {}

  /** The same, after the handler has unwound. Interceptors get the error like any other. */
  record Thrown(Retry retry) implements Ending {}

  /**
   * New calls lack their history. They unwind, which frees their locks and permits, to show whether
   * the other branches then reach it. Stored results are still delivered.
   */
  record Probe(List<Branch.Held> held) implements Ending {}

  /** The attempt fails, whatever the handler and its interceptors do. */
  record Fail(Throwable error) implements Ending {}
}
