package io.scheduleddb.client;

/**
 * Surrounds the work of a step, typically with a transaction. The step is stored after the scope
 * has returned.
 */
@FunctionalInterface
public interface StepScope {
  /**
   * Runs {@code work}, which also converts and checks the step's value.
   *
   * @throws Exception if the work fails or is rolled back
   */
  void run(StepAction work) throws Exception;
}
