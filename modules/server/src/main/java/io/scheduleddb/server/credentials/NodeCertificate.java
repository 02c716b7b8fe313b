package io.scheduleddb.server.credentials;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Presents the newest version of this node's certificate and private key.
final class NodeCertificate extends X509ExtendedKeyManager {
  private final Supplier<Pair> newest;

  /// The pairs that recent handshakes chose. A handshake may request its key after the certificate
  /// has been renewed.
  private volatile List<Pair> recent;

  /// @param chain the certificate, followed by its issuers
  record Pair(PrivateKey key, List<X509Certificate> chain) {
    static Pair read(Path certificate, Path key) throws IOException {
      List<X509Certificate> chain = new ArrayList<>(CertificateFile.read(certificate));
      PrivateKey own = privateKey(key);
      for (int i = 0; i < chain.size(); i++) {
        if (belongTogether(own, chain.get(i).getPublicKey())) {
          // A combined file may list the issuers first, but TLS requires the node's own certificate
          // to come first.
          chain.addFirst(chain.remove(i));
          return new Pair(own, List.copyOf(chain));
        }
      }
      throw new InvalidCertificateException(
          "the private key in %s doesn't match the certificate in %s".formatted(key, certificate));
    }

    private static PrivateKey privateKey(Path file) throws IOException {
      String pem = CredentialFile.read(file);
      if (pem.contains("ENCRYPTED PRIVATE KEY-----") || pem.contains("Proc-Type: 4,ENCRYPTED")) {
        throw new InvalidCertificateException(
            "the private key in " + file + " is encrypted; decrypt it with openssl pkey");
      }
      try {
        return PrivateKeyParser.parse(pem);
      } catch (IllegalArgumentException e) {
        throw new InvalidCertificateException(file + " has no usable key: " + e.getMessage(), e);
      }
    }

    /// Returns whether the keys match. They don't match during a renewal, when only one of the two
    /// files has been replaced.
    private static boolean belongTogether(PrivateKey own, PublicKey certified) {
      try {
        Signature signature =
            Signature.getInstance(
                switch (own.getAlgorithm()) {
                  case "RSA" -> "SHA256withRSA";
                  case "EC" -> "SHA256withECDSA";
                  default -> own.getAlgorithm();
                });
        signature.initSign(own);
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        return signature.verify(signed);
      } catch (GeneralSecurityException e) {
        return false;
      }
    }

    /// Returns the alias that identifies this pair during a handshake.
    String alias() {
      return chain.getFirst().getSerialNumber().toString(16);
    }
  }

  NodeCertificate(Supplier<Pair> newest) {
    this.newest = newest;
    this.recent = List.of(newest.get());
  }

  private @Nullable String choose(String... keyTypes) {
    Pair pair = newest.get();
    List<Pair> known = recent;
    if (!known.getFirst().equals(pair)) {
      recent = List.of(pair, known.getFirst());
    }
    return Arrays.asList(keyTypes).contains(pair.key.getAlgorithm()) ? pair.alias() : null;
  }

  private @Nullable Pair pair(String alias) {
    return recent.stream().filter(each -> each.alias().equals(alias)).findFirst().orElse(null);
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return choose(keyType);
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return choose(keyType);
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return choose(keyTypes);
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return choose(keyTypes);
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    String alias = choose(keyType);
    return alias == null ? null : new String[] {alias};
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return getServerAliases(keyType, issuers);
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String alias) {
    Pair pair = pair(alias);
    return pair == null ? null : pair.chain.toArray(new X509Certificate[0]);
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    Pair pair = pair(alias);
    return pair == null ? null : pair.key;
  }
}
