package io.scheduleddb.server.secret;

import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.server.credentials.SecretKeys;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Wraps this node's cipher, so that a secret that is to be stored is encrypted with a key that the
/// other members also have.
///
/// @param keyFor returns the id of the key for the secret with a given name; it may block, or throw
///   if the secret must not be stored
/// @param keyId the id of the key to encrypt with; null for this node's preferred key
record ClusterCipher(SecretKeys own, UnaryOperator<String> keyFor, @Nullable String keyId)
    implements SecretCipher {
  @Override
  public SecretCipher forStorage(String name) {
    own.reload();
    // Without a key, the node's own cipher reports the missing setting.
    return own.keyIds().isEmpty() ? own : new ClusterCipher(own, keyFor, keyFor.apply(name));
  }

  @Override
  public String seal(String name, String value) {
    return keyId == null ? own.seal(name, value) : own.seal(name, value, keyId);
  }

  @Override
  public String open(String name, String sealed) {
    return own.open(name, sealed);
  }

  @Override
  public boolean canOpen(String sealed) {
    return own.canOpen(sealed);
  }
}
