package io.scheduleddb.server.credentials;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// Encrypts secrets with AES-256-GCM. The keys are the lines of a file that every node has. The
/// first key encrypts by default, and every key can decrypt.
public final class SecretKeyFile implements SecretKeys {
  /// The expected file format, for error messages.
  public static final String SHAPE =
      "a file with a key of 32 bytes on each line, in hexadecimal: openssl rand -hex 32";

  private static final Pattern KEY = Pattern.compile("[0-9A-Fa-f]{64}");
  private static final int NONCE = 12;
  private static final int TAG_BITS = 128;

  private final ReloadedFile<List<Key>> keys;
  private final SecureRandom random = new SecureRandom();

  /// @param id stored with each value that this key encrypts, to identify the key for decryption
  private record Key(String id, SecretKeySpec key) {
    static Key of(String line) {
      byte[] bytes = HexFormat.of().parseHex(line);
      byte[] digest = Sha256.newDigest().digest(bytes);
      return new Key(HexFormat.of().formatHex(digest, 0, 4), new SecretKeySpec(bytes, "AES"));
    }
  }

  private SecretKeyFile(ReloadedFile<List<Key>> keys) {
    this.keys = keys;
  }

  /// @throws IllegalArgumentException if the file has no key or an invalid key
  public static SecretKeys in(Path file) throws IOException {
    return new SecretKeyFile(ReloadedFile.of("SECRETS_KEY_FILE", () -> read(file)));
  }

  private static List<Key> read(Path file) throws IOException {
    List<String> lines =
        Files.readAllLines(file).stream().map(String::strip).filter(l -> !l.isEmpty()).toList();
    if (lines.isEmpty() || !lines.stream().allMatch(line -> KEY.matcher(line).matches())) {
      throw new IllegalArgumentException("missing or invalid key");
    }
    return lines.stream().map(Key::of).toList();
  }

  @Override
  public List<String> keyIds() {
    return keys.get().stream().map(Key::id).toList();
  }

  @Override
  public void reload() {
    keys.reload();
  }

  @Override
  public boolean canOpen(String sealed) {
    return keys.get().stream().anyMatch(key -> sealed.startsWith(key.id + "."));
  }

  @Override
  public String seal(String name, String value) {
    return seal(name, value, keys.get().getFirst());
  }

  @Override
  public String seal(String name, String value, String keyId) {
    return seal(name, value, key(name, keyId));
  }

  private String seal(String name, String value, Key key) {
    byte[] nonce = new byte[NONCE];
    random.nextBytes(nonce);
    try {
      byte[] sealed =
          cipher(Cipher.ENCRYPT_MODE, key, nonce, name)
              .doFinal(value.getBytes(StandardCharsets.UTF_8));
      byte[] all = Arrays.copyOf(nonce, NONCE + sealed.length);
      System.arraycopy(sealed, 0, all, NONCE, sealed.length);
      return key.id + "." + Base64.getEncoder().encodeToString(all);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("can't encrypt", e);
    }
  }

  @Override
  public String open(String name, String sealed) {
    int dot = sealed.indexOf('.');
    Key key = key(name, sealed.substring(0, dot));
    byte[] all = Base64.getDecoder().decode(sealed.substring(dot + 1));
    try {
      byte[] value =
          cipher(Cipher.DECRYPT_MODE, key, Arrays.copyOf(all, NONCE), name)
              .doFinal(all, NONCE, all.length - NONCE);
      return new String(value, StandardCharsets.UTF_8);
    } catch (AEADBadTagException e) {
      throw new ProblemException(
          Problem.Kind.CONFLICT, "secret \"" + name + "\" failed its integrity check");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("can't decrypt", e);
    }
  }

  private Key key(String name, String id) {
    return keys.get().stream()
        .filter(each -> each.id.equals(id))
        .findFirst()
        .orElseThrow(() ->
            new ProblemException(
                Problem.Kind.CONFLICT,
                "secret \"%s\" was encrypted with the key %s, which isn't in SECRETS_KEY_FILE"
                    .formatted(name, id)));
  }

  /// Authenticates the name as associated data, so that one secret's value can't be substituted for
  /// another's.
  private static Cipher cipher(int mode, Key key, byte[] nonce, String name)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key.key, new GCMParameterSpec(TAG_BITS, nonce));
    cipher.updateAAD(name.getBytes(StandardCharsets.UTF_8));
    return cipher;
  }
}
