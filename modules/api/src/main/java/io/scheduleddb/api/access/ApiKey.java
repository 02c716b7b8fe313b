package io.scheduleddb.api.access;

import io.scheduleddb.api.Invariant;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An API key, which identifies a client and defines its permissions.
///
/// @param id the public part of its token
/// @param name a user-supplied name that describes its purpose
/// @param binding the jobs that it can access
/// @param secrets the secrets of its tokens, newest first; older ones stay valid for a grace period
///   after a rotation
/// @param expiresAt when it expires; null if it never does
/// @param lastUsedAt accurate to about an hour; null if it was never used
public record ApiKey(
    String id,
    String name,
    Set<Scope> scopes,
    KeyBinding binding,
    List<KeySecret> secrets,
    Instant createdAt,
    @Nullable Instant expiresAt,
    @Nullable Instant lastUsedAt) {
  /// The maximum length of a name, in characters.
  public static final int MAX_NAME = 200;

  /// The maximum number of secrets that are valid at the same time. A rotation drops the oldest.
  public static final int MAX_SECRETS = 10;

  public ApiKey {
    scopes = Set.copyOf(scopes);
    secrets = List.copyOf(secrets);
    Invariant.check(!scopes.isEmpty(), "a key that allows nothing", id);
    Invariant.check(!secrets.isEmpty(), "a key without a secret", id);
  }

  /// Returns whether `token` is valid for this key at `now`.
  public boolean accepts(KeyToken token, Instant now) {
    return id.equals(token.id())
        && (expiresAt == null || now.isBefore(expiresAt))
        && secrets.stream().anyMatch(secret -> secret.isValid(now) && secret.isOf(token));
  }

  /// Returns a copy of this key with a new secret. Earlier secrets stay valid until `end` at the
  /// latest, so a repeated rotation request does not lock out clients that still use the original
  /// secret.
  public ApiKey rotated(KeySecret secret, Instant end, Instant now) {
    List<KeySecret> all = new ArrayList<>(rotatedKeepingOne(secret, end).secrets());
    secrets.stream()
        .skip(1)
        .map(older -> older.until(end))
        .filter(older -> older.isValid(now))
        .limit(MAX_SECRETS - 2)
        .forEach(all::add);
    return new ApiKey(id, name, scopes, binding, all, createdAt, expiresAt, lastUsedAt);
  }

  /// Rotates the key with the behavior of log formats before 18: of the earlier secrets, only the
  /// most recent is kept, and it expires at `end`.
  public ApiKey rotatedKeepingOne(KeySecret secret, Instant end) {
    List<KeySecret> both = List.of(secret, secrets.getFirst().until(end));
    return new ApiKey(id, name, scopes, binding, both, createdAt, expiresAt, lastUsedAt);
  }

  /// Returns a copy with a different binding.
  public ApiKey with(KeyBinding other) {
    return new ApiKey(id, name, scopes, other, secrets, createdAt, expiresAt, lastUsedAt);
  }

  /// Returns a copy that was last used at `now`.
  public ApiKey used(Instant now) {
    return new ApiKey(id, name, scopes, binding, secrets, createdAt, expiresAt, now);
  }
}
