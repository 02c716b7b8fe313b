package io.scheduleddb.server.secret;

import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.server.credentials.SecretKeys;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// This node's cipher, except that the key for a stored secret is agreed with the other members.
///
/// @param keyFor returns the id of the key for the secret with a given name; may block or refuse
/// @param keyId the key that encrypts; null for this node's preferred key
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
