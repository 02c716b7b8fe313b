package io.scheduleddb.server.secret;

import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.store.SecretStore;
import io.scheduleddb.server.credentials.SecretKeys;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Looks for a stored secret whose key this node doesn't have.
///
/// A step normally reads one page of secrets, so its cost doesn't grow with the number of secrets.
/// A step reads all secrets in three cases: it is the first step, the keys have changed, or the
/// secret that was reported as unreadable is now readable or gone. [#step] is called by one thread;
/// the rest is thread-safe.
final class SecretScan {
  static final int PAGE_SECRETS = 32;

  private final SecretStore.Reader store;
  private final SecretKeys cipher;
  private final InstantSource clock;
  private @Nullable List<String> scannedWith;
  private String cursor = "";
  private volatile @Nullable String unreadable;

  SecretScan(SecretStore.Reader store, SecretKeys cipher, InstantSource clock) {
    this.store = store;
    this.cipher = cipher;
    this.clock = clock;
  }

  /// Returns the name of a secret that can't be decrypted, or null if none was found.
  @Nullable String unreadable() {
    return unreadable;
  }

  /// Returns whether a secret with this name is stored and can't be decrypted.
  boolean isUnreadable(String name) {
    Secret secret = store.secret(name);
    return secret != null && !cipher.canOpen(secret, clock.instant());
  }

  void step() {
    String known = unreadable;
    if (known != null && isUnreadable(known)) {
      return;
    }
    List<String> keys = cipher.keyIds();
    boolean all = known != null || !keys.equals(scannedWith);
    if (all) {
      cursor = "";
    }
    String found;
    do {
      found = scanPage();
    } while (all && found == null && !cursor.isEmpty());
    scannedWith = keys;
    unreadable = found;
  }

  private @Nullable String scanPage() {
    List<Secret> page = store.secrets(cursor, PAGE_SECRETS);
    cursor = page.size() < PAGE_SECRETS ? "" : page.getLast().name();
    return page.stream()
        .filter(secret -> !cipher.canOpen(secret, clock.instant()))
        .map(Secret::name)
        .findFirst()
        .orElse(null);
  }
}
