package io.scheduleddb.discovery;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ByteArray;
import org.jgroups.util.MessageBatch;
import org.jgroups.util.Util;
import org.jspecify.annotations.Nullable;

/// The protocol layer directly above the transport when a cluster token is set. It encrypts and
/// authenticates whole messages, and drops those from nodes with a different token. Thread-safe.
///
/// ## Why not JGroups' encryption
///
/// `SYM_ENCRYPT` encrypts only the payload and authenticates nothing. That leaves membership
/// changes (joins, suspected failures and leaves) unprotected, because JGroups sends them in
/// headers. `SYM_ENCRYPT` also sends a digest of the key with each message. This layer instead
/// encrypts the whole message, including its headers, and sends it as the payload of a new message.
/// It uses AES-GCM (NIST SP 800-38D) with a random 96-bit nonce and a key derived from the token
/// and the cluster name (HKDF, RFC 5869).
///
/// A recorded message can be replayed. At worst, that briefly confuses the membership view; an
/// attacker without the token can't add an address of their own.
final class TokenEncryption extends Protocol {
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  private static final int KEY_BYTES = 32;
  private static final String CIPHER = "AES/GCM/NoPadding";

  private final SecretKey key;
  private final SecureRandom random = new SecureRandom();
  private volatile boolean rejected;

  TokenEncryption(String token, String cluster) {
    HKDFParameterSpec spec =
        HKDFParameterSpec.ofExtract()
            .addIKM(token.getBytes(StandardCharsets.UTF_8))
            .thenExpand(
                ("scheduled-db gossip " + cluster).getBytes(StandardCharsets.UTF_8), KEY_BYTES);
    try {
      this.key = KDF.getInstance("HKDF-SHA256").deriveKey("AES", spec);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK has no HKDF", e);
    }
  }

  /// Returns whether a message has arrived that was unencrypted or used a different token.
  boolean hasRejectedMessage() {
    return rejected;
  }

  @Override
  public Object down(Message message) {
    if (message.getSrc() == null) {
      message.setSrc(local_addr);
    }
    Message sealed = new BytesMessage(message.getDest(), seal(message));
    sealed.setSrc(message.getSrc()).setFlag(message.getFlags(false), false);
    if (message.isFlagSet(Message.TransientFlag.DONT_LOOPBACK)) {
      sealed.setFlag(Message.TransientFlag.DONT_LOOPBACK);
    }
    return down_prot.down(sealed);
  }

  @Override
  public @Nullable Object up(Message sealed) {
    Message message = open(sealed);
    return message == null ? null : up_prot.up(message);
  }

  @Override
  public void up(MessageBatch batch) {
    for (Message sealed : batch) {
      up(sealed);
    }
  }

  private byte[] seal(Message message) {
    try {
      ByteArray plain = Util.messageToBuffer(message);
      byte[] nonce = new byte[NONCE_BYTES];
      random.nextBytes(nonce);
      byte[] sealed =
          cipher(Cipher.ENCRYPT_MODE, nonce)
              .doFinal(plain.getArray(), plain.getOffset(), plain.getLength());
      return ByteBuffer.allocate(nonce.length + sealed.length).put(nonce).put(sealed).array();
    } catch (Exception e) {
      throw new IllegalStateException("can't seal a message", e);
    }
  }

  private @Nullable Message open(Message sealed) {
    try {
      byte[] all = sealed.getArray();
      int offset = sealed.getOffset();
      byte[] nonce = Arrays.copyOfRange(all, offset, offset + NONCE_BYTES);
      byte[] plain =
          cipher(Cipher.DECRYPT_MODE, nonce)
              .doFinal(all, offset + NONCE_BYTES, sealed.getLength() - NONCE_BYTES);
      return Util.messageFromBuffer(plain, 0, plain.length);
    } catch (Exception e) {
      rejected = true;
      return null;
    }
  }

  private Cipher cipher(int mode, byte[] nonce) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance(CIPHER);
    cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
    return cipher;
  }
}
