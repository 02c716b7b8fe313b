package io.scheduleddb.server.command;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.store.ApiKeyStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.SecretStore;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.credentials.SecretKeys;
import io.scheduleddb.server.process.CommandFailedException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Reports the API keys of a restored store, and verifies that its secrets can be decrypted.
final class CredentialReport {
  private static final int PAGE = 100;
  private static final int MAX_LISTED_KEYS = 50;

  private CredentialReport() {}

  /// Returns the report for a cluster that starts at `now`.
  ///
  /// @throws CommandFailedException if `SECRETS_KEY_FILE` is set, but can't decrypt a secret
  static String of(JobStore store, Configuration configuration, Instant now) {
    return apiKeys(store.reader().apiKeys(), now)
        + secrets(store.reader().secrets(), configuration.secrets().cipher(), now);
  }

  private static String apiKeys(ApiKeyStore.Reader store, Instant now) {
    StringBuilder lines = new StringBuilder();
    long valid = 0;
    for (List<ApiKey> page = store.keys("", PAGE);
        !page.isEmpty();
        page = store.keys(page.getLast().id(), PAGE)) {
      for (ApiKey key : page) {
        if ((key.expiresAt() == null || now.isBefore(key.expiresAt()))
            && ++valid <= MAX_LISTED_KEYS) {
          lines.append(line(key));
        }
      }
    }
    if (valid > MAX_LISTED_KEYS) {
      lines.append(
          "  and %d more; see scheduled-db keys list\n".formatted(valid - MAX_LISTED_KEYS));
    }
    if (valid > 0) {
      lines.append(
          "Keys that were revoked or rotated since then work again: repeat those changes.\n");
    }
    return "API keys that will be valid: %d\n%sKeys that were created since then are lost.\n"
        .formatted(valid, lines);
  }

  private static String line(ApiKey key) {
    Set<String> namespaces = key.binding().namespaces();
    return "  %s \"%s\": %s%s\n"
        .formatted(
            key.id(),
            key.name().replaceAll("\\p{Cc}", " "),
            key.scopes().stream().sorted().map(Scope::text).collect(Collectors.joining(", ")),
            namespaces.isEmpty() ? "" : " in " + String.join(", ", namespaces));
  }

  private static String secrets(SecretStore.Reader store, SecretKeys keys, Instant now) {
    boolean hasKey = !keys.keyIds().isEmpty();
    long count = 0;
    for (List<Secret> page = store.secrets("", PAGE);
        !page.isEmpty();
        page = store.secrets(page.getLast().name(), PAGE)) {
      count += page.size();
      if (hasKey) {
        page.forEach(secret -> verify(secret, keys, now));
      }
    }
    if (count == 0) {
      return "";
    }
    return hasKey
        ? "secrets: %d, all verified with SECRETS_KEY_FILE\n".formatted(count)
        : """
        secrets: %d
        warning: the secrets weren't verified, because SECRETS_KEY_FILE isn't set.
        Without their key, the restored nodes never become ready. Set SECRETS_KEY_FILE to the old cluster's
        keys. If those are lost, replace or delete each secret directly on the first node.
        """
            .formatted(count);
  }

  private static void verify(Secret secret, SecretKeys keys, Instant now) {
    try {
      secret.values().stream()
          .filter(value -> value.isValid(now))
          .forEach(value -> keys.open(secret.name(), value.text()));
    } catch (ProblemException e) {
      throw new CommandFailedException(
          CommandFailedException.BAD_DATA,
          "can't decrypt the backup's secrets: "
              + e.problem().detail()
              + ". Add the keys from the time of the backup to SECRETS_KEY_FILE. If they are lost,"
              + " restore without that setting, and then store the secrets again");
    }
  }
}
