package io.scheduleddb.client;

import org.jspecify.annotations.Nullable;

/** Shows what a handler's thread is doing. It is never thrown. */
final class HandlerStack extends Exception {
  private static final long serialVersionUID = 1L;

  HandlerStack(String heading, @Nullable Thread thread) {
    super(heading);
    setStackTrace(thread == null ? new StackTraceElement[0] : thread.getStackTrace());
  }

  @Override
  @SuppressWarnings("OverrideThrowableToString") // The name of this class would only distract.
  public String toString() {
    return String.valueOf(getMessage());
  }
}
