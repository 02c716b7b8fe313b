package io.scheduleddb.sdk.compatibility;

/// The program that begins an execution, and the one that replaces it. They can be the same.
record Rollout(Program first, Program last) {
  @Override
  public String toString() {
    return "%s handlers of %s, library %s then %s"
        .formatted(first.language(), first.release(), first.library(), last.library());
  }
}
