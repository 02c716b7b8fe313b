package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.ModelExecution.Action;
import io.scheduleddb.client.replay.ModelExecution.Handler;
import io.scheduleddb.client.replay.ModelExecution.Result;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;

/** Gives each test one execution. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class ModelFixture {
  static final Action DECLINE =
      () -> {
        throw new ModelHost.Final("declined");
      };

  final ModelExecution execution = new ModelExecution();
  final ModelServer server = execution.server;
  final List<String> effects = execution.effects;

  /** Returns work that has an effect once it has failed a number of times. */
  Action failing(int times, String effect) {
    AtomicInteger runs = new AtomicInteger();
    return () -> {
      if (runs.incrementAndGet() <= times) {
        throw new IOException("503");
      }
      effects.add(effect);
    };
  }

  void assertCompletes(Handler handler, String... expected) {
    assertEquals(Result.COMPLETED, execution.run(handler), execution.errors::toString);
    assertEquals(List.of(expected), effects);
  }

  /** Runs one pass, which must fail with all of these texts in its error. */
  void assertPassFails(Result expected, Handler handler, String... texts) {
    assertEquals(expected, execution.pass(handler), execution.errors::toString);
    String error = execution.errors.getLast();
    assertTrue(Stream.of(texts).allMatch(error::contains), error);
  }
}
