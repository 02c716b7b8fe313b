package io.scheduleddb.client.replay;

import java.util.LinkedHashSet;
import java.util.Set;

/** One run of a step's work. */
final class RunningStep {
  final StepId id;
  final boolean isTry;

  /** The names of the steps that have succeeded inside it, at any depth. */
  final Set<String> inside = new LinkedHashSet<>();

  /** Whether it may have succeeded, as when only the commit of its transaction remains. */
  boolean mayHaveSucceeded;

  RunningStep(StepId id, boolean isTry) {
    this.id = id;
    this.isTry = isTry;
  }
}
