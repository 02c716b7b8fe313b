package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.store.SecretStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.util.List;

/// Applies commands to secrets.
public final class SecretTransitions {
  /// The limit per cluster, without [LogFeature#STORAGE_QUOTAS].
  static final int MAX_PER_CLUSTER = 10_000;

  private SecretTransitions() {}

  static Reply put(CredentialCommand.PutSecret put, ApplyContext context) {
    SecretStore.Writer secrets = context.writer().secrets();
    Secret before = secrets.secret(put.name());
    if (put.unchanged() != null
        && (before == null
            || !before.values().getFirst().text().equals(put.unchanged().current()))) {
      return Refusals.refused(
          Problem.Kind.PRECONDITION_FAILED,
          "secret \"" + put.name() + "\" was changed concurrently; retry the request");
    }
    if (before == null
        && !context.has(LogFeature.STORAGE_QUOTAS)
        && secrets.count() >= MAX_PER_CLUSTER) {
      return Refusals.refused(
          Problem.Kind.CAPACITY, "the limit of " + MAX_PER_CLUSTER + " secrets is reached");
    }
    Secret after =
        before == null
            ? new Secret(
                put.name(),
                List.of(new Secret.Sealed(put.sealed(), null)),
                context.now(),
                context.now())
            : changed(before, put, context);
    secrets.put(after);
    return new Reply.SecretStored(after, before == null);
  }

  private static Secret changed(
      Secret before, CredentialCommand.PutSecret put, ApplyContext context) {
    if (put.unchanged() != null) {
      return before.with(put.sealed(), put.unchanged().previous(), context.now());
    }
    return context.has(LogFeature.ROTATION_KEEPS_ALL)
        ? before.rotated(put.sealed(), put.until(), context.now())
        : before.rotatedKeepingOne(put.sealed(), put.until(), context.now());
  }

  static Reply delete(CredentialCommand.DeleteSecret delete, ApplyContext context) {
    if (context.writer().secrets().secret(delete.name()) == null) {
      return Refusals.refused(Problem.Kind.NOT_FOUND, missing(delete.name()));
    }
    context.writer().secrets().remove(delete.name());
    return new Reply.Deleted();
  }

  public static String missing(String name) {
    return "there is no secret \"" + name + "\"";
  }
}
