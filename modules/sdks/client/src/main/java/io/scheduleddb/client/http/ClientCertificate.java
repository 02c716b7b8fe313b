package io.scheduleddb.client.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/** A certificate chain and its private key, for mutual TLS. */
public final class ClientCertificate {
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z ]+)-----([^-]*)-----END \\1-----");
  private static final Map<String, String> SIGNATURES =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");

  private final KeyManagerFactory factory;

  private ClientCertificate(KeyManagerFactory factory) {
    this.factory = factory;
  }

  /**
   * Reads two PEM files, which can be the same file.
   *
   * @throws IllegalArgumentException if a file is invalid, or the key is not that of the
   *     certificate
   */
  public static ClientCertificate read(Path certificate, Path key) {
    try {
      Certificate[] chain = chain(certificate);
      PublicKey publicKey = chain[0].getPublicKey();
      PrivateKey privateKey = privateKey(key, publicKey.getAlgorithm());
      requirePair(publicKey, privateKey);
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry("client", privateKey, new char[0], chain);
      KeyManagerFactory factory =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(store, new char[0]);
      return new ClientCertificate(factory);
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "cannot use the client certificate %s with the key %s: %s"
              .formatted(certificate, key, e.getMessage()),
          e);
    }
  }

  private static Certificate[] chain(Path file) throws GeneralSecurityException {
    List<Certificate> chain = new ArrayList<>();
    for (byte[] block : blocks(file, "CERTIFICATE")) {
      chain.add(
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(block)));
    }
    if (chain.isEmpty()) {
      throw new IllegalArgumentException(file + " has no certificate; expected a PEM file");
    }
    return chain.toArray(Certificate[]::new);
  }

  private static PrivateKey privateKey(Path file, String algorithm)
      throws GeneralSecurityException {
    List<byte[]> keys = blocks(file, "PRIVATE KEY");
    if (keys.size() != 1) {
      throw new IllegalArgumentException(
          file
              + " must have one unencrypted PKCS #8 key (BEGIN PRIVATE KEY); convert other formats"
              + " with openssl pkcs8 -topk8 -nocrypt");
    }
    return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(keys.get(0)));
  }

  /** Detects a wrong key, which would otherwise appear only as a closed connection. */
  private static void requirePair(PublicKey publicKey, PrivateKey privateKey)
      throws GeneralSecurityException {
    String algorithm = SIGNATURES.get(publicKey.getAlgorithm());
    if (algorithm == null) {
      return;
    }
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(privateKey);
    signature.update((byte) 0);
    byte[] signed = signature.sign();
    signature.initVerify(publicKey);
    signature.update((byte) 0);
    if (!signature.verify(signed)) {
      throw new GeneralSecurityException("the key belongs to another certificate");
    }
  }

  private static List<byte[]> blocks(Path file, String label) {
    try {
      return BLOCK
          .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
          .results()
          .filter(block -> block.group(1).equals(label))
          .map(block -> Base64.getMimeDecoder().decode(block.group(2)))
          .toList();
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(file + " is not a readable PEM file", e);
    }
  }

  KeyManager[] managers() {
    return factory.getKeyManagers();
  }
}
