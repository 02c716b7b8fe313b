package io.scheduleddb.client;

/**
 * Thrown by {@link JobContext#children} unless every child has completed. Unless the handler
 * catches it, the execution fails without a retry, which would get the same counts.
 */
public final class ChildrenFailedException extends JobFailedException {
  private static final long serialVersionUID = 1L;

  private final transient ChildGroup group;

  ChildrenFailedException(String message, ChildGroup group) {
    super(message, true, null, false, false);
    this.group = group;
  }

  /** Returns the group, with the counts and results of its children. */
  public ChildGroup group() {
    return group;
  }
}
