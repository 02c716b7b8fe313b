package io.scheduleddb.server.trust;

import java.io.InputStream;
import java.io.OutputStream;
import java.security.Key;
import java.security.KeyStoreException;
import java.security.KeyStoreSpi;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.Date;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A read-only key store with a fixed list of trusted certificates.
final class CaKeyStore extends KeyStoreSpi {
  private static final String READ_ONLY = "the system's CA certificates are read-only";

  private final Map<String, Certificate> byAlias = new LinkedHashMap<>();

  CaKeyStore(List<Certificate> certificates) {
    certificates.forEach(each -> byAlias.put("ca-" + byAlias.size(), each));
  }

  @Override
  public void engineLoad(@Nullable InputStream stream, char @Nullable [] password) {
    // There is nothing to load, because the certificates were passed to the constructor.
  }

  @Override
  public Enumeration<String> engineAliases() {
    return Collections.enumeration(byAlias.keySet());
  }

  @Override
  public int engineSize() {
    return byAlias.size();
  }

  @Override
  public boolean engineContainsAlias(String alias) {
    return byAlias.containsKey(alias);
  }

  @Override
  public boolean engineIsCertificateEntry(String alias) {
    return byAlias.containsKey(alias);
  }

  @Override
  public @Nullable Certificate engineGetCertificate(String alias) {
    return byAlias.get(alias);
  }

  @Override
  public @Nullable String engineGetCertificateAlias(Certificate certificate) {
    return byAlias.keySet().stream()
        .filter(alias -> certificate.equals(byAlias.get(alias)))
        .findFirst()
        .orElse(null);
  }

  @Override
  public boolean engineIsKeyEntry(String alias) {
    return false;
  }

  @Override
  public @Nullable Key engineGetKey(String alias, char[] password) {
    return null;
  }

  @Override
  public Certificate @Nullable [] engineGetCertificateChain(String alias) {
    return null;
  }

  @Override
  public @Nullable Date engineGetCreationDate(String alias) {
    return null;
  }

  @Override
  public void engineSetKeyEntry(String alias, Key key, char[] password, Certificate[] chain)
      throws KeyStoreException {
    throw new KeyStoreException(READ_ONLY);
  }

  @Override
  public void engineSetKeyEntry(String alias, byte[] key, Certificate[] chain)
      throws KeyStoreException {
    throw new KeyStoreException(READ_ONLY);
  }

  @Override
  public void engineSetCertificateEntry(String alias, Certificate certificate)
      throws KeyStoreException {
    throw new KeyStoreException(READ_ONLY);
  }

  @Override
  public void engineDeleteEntry(String alias) throws KeyStoreException {
    throw new KeyStoreException(READ_ONLY);
  }

  @Override
  public void engineStore(OutputStream stream, char[] password) {
    throw new UnsupportedOperationException(READ_ONLY);
  }
}
