package io.scheduleddb.api.access;

import io.scheduleddb.api.Invariant;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Who a client is, and what it may do.
///
/// @param id the part of its token that is no secret
/// @param name what it is for, as its users call it
/// @param binding the jobs that it covers
/// @param secrets of its tokens, newest first; the others are valid for a while after a rotation
/// @param expiresAt from when on it isn't taken any more; null: until it is deleted
/// @param lastUsedAt to the hour, roughly; null: never
public record ApiKey(
    String id,
    String name,
    Set<Scope> scopes,
    KeyBinding binding,
    List<KeySecret> secrets,
    Instant createdAt,
    @Nullable Instant expiresAt,
    @Nullable Instant lastUsedAt) {
  /// How long a name may be.
  public static final int MAX_NAME = 200;

  /// The maximum number of secrets that are valid at the same time. A rotation drops the oldest.
  public static final int MAX_SECRETS = 10;

  public ApiKey {
    scopes = Set.copyOf(scopes);
    secrets = List.copyOf(secrets);
    Invariant.check(!scopes.isEmpty(), "a key that allows nothing", id);
    Invariant.check(!secrets.isEmpty(), "a key without a secret", id);
  }

  /// Whether a client that sends `token` has this key at `now`.
  public boolean accepts(KeyToken token, Instant now) {
    return id.equals(token.id())
        && (expiresAt == null || now.isBefore(expiresAt))
        && secrets.stream().anyMatch(secret -> secret.isValid(now) && secret.isOf(token));
  }

  /// Returns this key with a new secret. Earlier secrets stay valid until `end` at the latest, so a
  /// repeated rotation request does not lock out the clients that still use the original one.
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

  /// Rotates as log formats before 18 do, keeping only the most recent secret until `end`.
  public ApiKey rotatedKeepingOne(KeySecret secret, Instant end) {
    List<KeySecret> both = List.of(secret, secrets.getFirst().until(end));
    return new ApiKey(id, name, scopes, binding, both, createdAt, expiresAt, lastUsedAt);
  }

  /// The same, last used at `now`.
  public ApiKey used(Instant now) {
    return new ApiKey(id, name, scopes, binding, secrets, createdAt, expiresAt, now);
  }
}
