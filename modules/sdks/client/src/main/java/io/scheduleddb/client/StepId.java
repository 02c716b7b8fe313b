package io.scheduleddb.client;

import org.jspecify.annotations.Nullable;

/**
 * Identifies a step or a wait in its execution.
 *
 * @param use counts the uses of the name, from 1
 */
record StepId(String name, int use) {
  static StepId of(Step step) {
    return new StepId(step.name(), step.use());
  }

  /** Returns the value of the field {@code use}, which the first use doesn't have. */
  @Nullable Integer useField() {
    return use == 1 ? null : use;
  }

  /** Returns the text from which the idempotency key is derived. No name contains U+0000. */
  String keyText() {
    return use == 1 ? name : name + '\0' + use;
  }

  @Override
  public String toString() {
    return "\"" + name + "\"" + (use == 1 ? "" : " (use " + use + ")");
  }
}
