package io.scheduleddb.scheduler.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.scheduleddb.api.LeaseTokenMask;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.store.LeaseStore;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Creates and verifies lease tokens. Thread-safe.
///
/// A token is a [LeaseId] and its HMAC-SHA256, cut to 128 bits, in URL-safe base64. The key is set
/// once through the log, when the first token is needed. So any node can tell a forged token from
/// that of a lease that has ended, and no token is ever stored.
public final class LeaseTokens {
  private static final String PREFIX = LeaseTokenMask.PREFIX;
  private static final String ALGORITHM = "HmacSHA256";
  private static final int KEY_BYTES = 32;
  private static final int ID_BYTES = 3 * Long.BYTES + Integer.BYTES;
  private static final int MAC_BYTES = 16;
  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
  private static final int LENGTH = PREFIX.length() + Math.ceilDiv((ID_BYTES + MAC_BYTES) * 4, 3);

  private final LeaseStore.Reader leases;
  private final Replicator replicator;
  private final AtomicBoolean proposing = new AtomicBoolean();

  /// An initialized MAC, which is only ever cloned.
  private volatile @Nullable Mac prototype;

  public LeaseTokens(LeaseStore.Reader leases, Replicator replicator) {
    this.leases = leases;
    this.replicator = replicator;
  }

  /// Returns whether this node's store has the key.
  public boolean hasKey() {
    String key = prototype == null ? leases.tokenKey() : null;
    if (key != null) {
      try {
        Mac mac = Mac.getInstance(ALGORITHM);
        mac.init(new SecretKeySpec(Base64.getUrlDecoder().decode(key), ALGORITHM));
        prototype = mac;
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("every JDK has " + ALGORITHM, e);
      }
    }
    return prototype != null;
  }

  /// Returns a command that sets a new key, unless the log already has one.
  public static LeaseCommand.SetLeaseKey newKey() {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    return new LeaseCommand.SetLeaseKey(BASE64.encodeToString(key));
  }

  /// Returns the token for the call of a callback. If there is no key yet, proposes one without
  /// blocking and returns null.
  public @Nullable String forCall(SlotEntry entry) {
    if (!hasKey() && proposing.compareAndSet(false, true)) {
      var _ = replicator.submit(newKey()).whenComplete((_, _) -> proposing.set(false));
    }
    return hasKey() ? of(new LeaseId(entry.job(), entry.due(), entry.attempt(), 0)) : null;
  }

  /// Returns the token of a lease. [#hasKey] must have returned true.
  public String of(LeaseId id) {
    ByteBuffer token = ByteBuffer.allocate(ID_BYTES + MAC_BYTES);
    token
        .putLong(id.job())
        .putLong(id.due().toEpochMilli())
        .putInt(id.attempt())
        .putLong(id.fence());
    Mac mac = newMac();
    mac.update(token.array(), 0, ID_BYTES);
    return PREFIX + BASE64.encodeToString(token.put(mac.doFinal(), 0, MAC_BYTES).array());
  }

  /// Returns whether `token` has the length and prefix of a token.
  public static boolean isWellFormed(String token) {
    return token.length() == LENGTH && token.startsWith(PREFIX);
  }

  /// Returns the lease that a token identifies, or null if the token is malformed or forged.
  public @Nullable LeaseId verify(String token) {
    if (!isWellFormed(token) || !hasKey()) {
      return null;
    }
    ByteBuffer bytes;
    try {
      bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(token.substring(PREFIX.length())));
    } catch (IllegalArgumentException e) {
      return null;
    }
    LeaseId id =
        new LeaseId(
            bytes.getLong(),
            Instant.ofEpochMilli(bytes.getLong()),
            bytes.getInt(),
            bytes.getLong());
    return MessageDigest.isEqual(of(id).getBytes(UTF_8), token.getBytes(UTF_8)) ? id : null;
  }

  private Mac newMac() {
    try {
      return (Mac) Objects.requireNonNull(prototype).clone();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException(ALGORITHM + " can't be cloned", e);
    }
  }
}
