package io.scheduleddb.api.log;

/// This node's log or store can't be trusted, and a restart won't repair it.
public final class DamagedReplicaException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  public DamagedReplicaException(String finding) {
    super(finding);
  }
}
