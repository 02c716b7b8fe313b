package io.scheduleddb.web.access;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.Identity;
import io.scheduleddb.api.access.IdentityProvider;
import io.scheduleddb.api.access.KeyToken;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.web.observe.NodeLifecycle;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Identifies a caller by their API key or token.
///
/// API keys are checked against this node's own store. The administrator key comes from a file
/// instead, so that it exists before the first request.
///
/// @param adminKeys supplies the current administrator keys
/// @param identityProvider null if no identity provider is configured
public record Authenticator(
    Supplier<List<String>> adminKeys,
    @Nullable IdentityProvider identityProvider,
    NodeLifecycle node) {

  /// Returns the rights of the credential `sent`, or null if it is invalid.
  @Nullable AccessRights rights(String sent) {
    if (adminKeys.get().stream().anyMatch(key -> isSame(sent, key))) {
      return AccessRights.ADMINISTRATOR;
    }
    if (identityProvider != null && IdentityProvider.isToken(sent)) {
      Identity identity = identityProvider.identify(sent);
      return identity == null ? null : AccessRights.of(identity);
    }
    KeyToken token = KeyToken.parse(sent);
    if (token == null) {
      return null;
    }
    NodeServices parts = node.parts();
    if (parts == null) {
      throw new ProblemException(
          Problem.Kind.UNAVAILABLE, "this node is starting and can't verify API keys yet");
    }
    ApiKey key = parts.services().keys().authenticate(token);
    return key == null ? null : AccessRights.of(key);
  }

  /// Returns whether the credential has the format of an API key. Other credentials may be intended
  /// for a reverse proxy.
  boolean isOurs(String sent) {
    return sent.startsWith(KeyToken.PREFIX);
  }

  /// Returns why the credential is invalid.
  String rejectionReason(String sent) {
    return identityProvider != null && IdentityProvider.isToken(sent)
        ? "invalid token: " + identityProvider.rejectionReason(sent)
        : "invalid API key: it is mistyped, expired or deleted";
  }

  /// Compares two secrets in constant time.
  static boolean isSame(String sent, String key) {
    return MessageDigest.isEqual(
        sent.getBytes(StandardCharsets.UTF_8), key.getBytes(StandardCharsets.UTF_8));
  }
}
