package io.scheduleddb.api.log;

/// Thrown when this node's log or store is corrupt and a restart won't repair it.
public final class DamagedReplicaException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  public DamagedReplicaException(String finding) {
    super(finding);
  }
}
