package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.ApiKeyStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.util.SortedSet;
import java.util.TreeSet;

/// Applies commands to API keys.
public final class ApiKeyTransitions {
  /// The limit per cluster, without [LogFeature#STORAGE_QUOTAS].
  static final int MAX_PER_CLUSTER = 10_000;

  private ApiKeyTransitions() {}

  static Reply create(CredentialCommand.CreateKey create, ApplyContext context) {
    ApiKeyStore.Writer keys = context.writer().apiKeys();
    if (keys.key(create.key().id()) != null) {
      return Refusals.refused(
          Problem.Kind.CONFLICT, "API key " + create.key().id() + " already exists");
    }
    if (!context.has(LogFeature.STORAGE_QUOTAS) && keys.count() >= MAX_PER_CLUSTER) {
      return Refusals.refused(
          Problem.Kind.CAPACITY,
          "the limit of " + MAX_PER_CLUSTER + " API keys is reached: delete unused ones");
    }
    keys.put(create.key());
    return new Reply.KeyStored(create.key());
  }

  static Reply rotate(CredentialCommand.RotateKey rotate, ApplyContext context) {
    ApiKey key = context.writer().apiKeys().key(rotate.id());
    if (key == null) {
      return Refusals.refused(Problem.Kind.NOT_FOUND, missing(rotate.id()));
    }
    ApiKey rotated =
        context.has(LogFeature.ROTATION_KEEPS_ALL)
            ? key.rotated(rotate.secret(), rotate.until(), context.now())
            : key.rotatedKeepingOne(rotate.secret(), rotate.until());
    context.writer().apiKeys().put(rotated);
    return new Reply.KeyStored(rotated);
  }

  static Reply delete(CredentialCommand.DeleteKey delete, ApplyContext context) {
    if (context.writer().apiKeys().key(delete.id()) == null) {
      return Refusals.refused(Problem.Kind.NOT_FOUND, missing(delete.id()));
    }
    context.writer().apiKeys().remove(delete.id());
    return new Reply.Deleted();
  }

  /// Removes a deleted namespace from every key that is bound to several namespaces, so that those
  /// keys don't grant access to a new namespace with the same name. A key is deleted if the
  /// namespace that would now own it doesn't exist.
  static void withdraw(NamespaceName deleted, ApplyContext context) {
    ApiKeyStore.Writer keys = context.writer().apiKeys();
    // Keys that are bound to several namespaces belong to the default namespace. Reading all of its
    // keys is safe, because the number of keys per namespace is limited.
    for (ApiKey key : keys.keys(NamespaceName.DEFAULT, "", Integer.MAX_VALUE)) {
      SortedSet<String> remaining = new TreeSet<>(key.binding().namespaces());
      if (remaining.remove(deleted.value())) {
        var binding = new KeyBinding(key.binding().queues(), key.binding().labels(), remaining);
        if (NamespaceLimits.exists(binding.owner(), context)) {
          keys.put(key.with(binding));
        } else {
          keys.remove(key.id());
        }
      }
    }
  }

  /// Records the use of a key. Nodes report uses independently, so a later use may already be
  /// stored.
  static Reply use(CredentialCommand.NoteKeyUse use, ApplyContext context) {
    ApiKey key = context.writer().apiKeys().key(use.id());
    if (key == null || (key.lastUsedAt() != null && !key.lastUsedAt().isBefore(use.at()))) {
      return new Reply.Stale();
    }
    context.writer().apiKeys().put(key.used(use.at()));
    return new Reply.Done();
  }

  public static String missing(String id) {
    return "there is no API key " + id;
  }
}
