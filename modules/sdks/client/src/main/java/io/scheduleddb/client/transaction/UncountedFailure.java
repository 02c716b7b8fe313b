package io.scheduleddb.client.transaction;

import io.scheduleddb.client.text.ErrorText;
import java.util.stream.Stream;

/**
 * Marks an exception of the starter that says nothing about a step's work, such as a misuse. If
 * {@code tryStep} stored it as a failed try, the handler would undo work or fall back.
 */
public final class UncountedFailure extends Exception {
  private static final long serialVersionUID = 1L;

  private UncountedFailure() {
    super("this doesn't count as a failed try", null, false, false);
  }

  /** Marks an exception and returns it. */
  public static <T extends Exception> T mark(T error) {
    error.addSuppressed(new UncountedFailure());
    return error;
  }

  /** Returns whether an exception or one of its causes is marked. */
  public static boolean isMarked(Throwable error) {
    return ErrorText.chain(error).stream()
        .flatMap(each -> Stream.of(each.getSuppressed()))
        .anyMatch(UncountedFailure.class::isInstance);
  }
}
