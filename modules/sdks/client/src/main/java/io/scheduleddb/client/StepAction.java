package io.scheduleddb.client;

/** The work of a {@linkplain JobContext#step(String, StepAction) step} that has no value. */
@FunctionalInterface
public interface StepAction {
  /**
   * Does the work.
   *
   * @throws Exception if it fails
   */
  void run() throws Exception;
}
