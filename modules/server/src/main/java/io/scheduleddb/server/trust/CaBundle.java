package io.scheduleddb.server.trust;

import io.scheduleddb.server.config.InvalidSettingException;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The CA certificates that this machine trusts. As in OpenSSL, `SSL_CERT_FILE` replaces the
/// system's bundle, and the certificates in the `SSL_CERT_DIR` directories are trusted in addition.
///
/// @param sources the files and directories that the certificates are from
/// @param skipped the number of certificates that Java can't parse
record CaBundle(List<Certificate> certificates, List<Path> sources, int skipped) {
  static final String FILE_VARIABLE = "SSL_CERT_FILE";
  static final String DIRECTORY_VARIABLE = "SSL_CERT_DIR";

  /// Where Linux distributions keep their bundle. The first readable file is used.
  static final List<Path> SYSTEM_FILES =
      Stream.of(
              "/etc/ssl/certs/ca-certificates.crt", // Debian, Ubuntu, Arch
              "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", // Fedora, RHEL
              "/etc/pki/tls/certs/ca-bundle.crt", // older RHEL, Amazon Linux
              "/etc/ssl/ca-bundle.pem", // SUSE
              "/etc/ssl/cert.pem")
          .map(Path::of)
          .toList();

  /// The maximum size of a certificate file. A typical system bundle is about 250 KB.
  private static final int MAX_FILE_BYTES = 8 << 20;

  private static final String BEGIN = "-----BEGIN CERTIFICATE-----";
  private static final String END = "-----END CERTIFICATE-----";

  CaBundle {
    certificates = List.copyOf(certificates);
    sources = List.copyOf(sources);
  }

  /// Loads the certificates. The bundle is empty if the machine has none.
  ///
  /// @throws InvalidSettingException if a variable names something that can't be used
  static CaBundle load(Map<String, String> environment, List<Path> systemFiles) {
    Loader loader = new Loader(Integer.MAX_VALUE);
    if (!addConfiguredFile(environment, loader)) {
      var _ = systemFiles.stream().anyMatch(loader::addSource);
    }
    configuredDirectories(environment).forEach(loader::addSource);
    return new CaBundle(List.copyOf(loader.certificates), loader.sources, loader.skipped);
  }

  /// Rejects the same settings as [#load], but stops at the first valid certificate.
  ///
  /// @throws InvalidSettingException if a variable names something that can't be used
  static void validate(Map<String, String> environment) {
    var _ = addConfiguredFile(environment, new Loader(1));
    var _ = configuredDirectories(environment);
  }

  /// Returns false if `SSL_CERT_FILE` isn't set.
  private static boolean addConfiguredFile(Map<String, String> environment, Loader loader) {
    String file = environment.getOrDefault(FILE_VARIABLE, "").strip();
    if (file.isEmpty()) {
      return false;
    }
    if (Files.isDirectory(Path.of(file)) || !loader.addSource(Path.of(file))) {
      throw new InvalidSettingException(
          "%s: \"%s\" must be a readable file of at most 8 MB with PEM certificates"
              .formatted(FILE_VARIABLE, file));
    }
    return true;
  }

  private static List<Path> configuredDirectories(Map<String, String> environment) {
    String directories = environment.getOrDefault(DIRECTORY_VARIABLE, "").strip();
    // `SSL_CERT_DIR` often lists the directories of several Linux distributions, so only one of
    // them needs to exist.
    List<Path> listed =
        Stream.of(directories.split(File.pathSeparator, -1))
            .filter(each -> !each.isEmpty())
            .map(Path::of)
            .toList();
    List<Path> existing =
        listed.stream().filter(each -> Files.isDirectory(each) && Files.isReadable(each)).toList();
    if (existing.isEmpty() && !listed.isEmpty()) {
      throw new InvalidSettingException(
          "%s: \"%s\" must name a readable directory; separate several with colons"
              .formatted(DIRECTORY_VARIABLE, directories));
    }
    return existing;
  }

  private static final class Loader {
    private final Set<Certificate> certificates = new LinkedHashSet<>();
    private final List<Path> sources = new ArrayList<>();
    private final int maxCertificates;
    private int skipped;

    /// The base64 texts that have been parsed. A directory usually has each certificate several
    /// times: in its own file, in a link to that file, and in the bundle.
    private final Set<String> parsed = new HashSet<>();

    Loader(int maxCertificates) {
      this.maxCertificates = maxCertificates;
    }

    /// Adds a file or the files in a directory, and returns whether they have any certificate.
    boolean addSource(Path source) {
      int found = 0;
      for (Path file : files(source)) {
        String text = text(file);
        for (int at = text.indexOf(BEGIN);
            at >= 0 && certificates.size() < maxCertificates;
            at = text.indexOf(BEGIN, at + 1)) {
          int from = at + BEGIN.length();
          int to = text.indexOf('-', from);
          found += addCertificate(text.startsWith(END, to) ? text.substring(from, to) : "") ? 1 : 0;
        }
      }
      return found > 0 && sources.add(source);
    }

    /// Parses one certificate. They are parsed separately, so that the others stay usable if Java
    /// rejects one. Decoding the base64 here is much faster at startup than leaving it to the
    /// certificate factory.
    private boolean addCertificate(String base64) {
      if (parsed.contains(base64)) {
        return true;
      }
      try {
        InputStream in = new ByteArrayInputStream(Base64.getMimeDecoder().decode(base64));
        certificates.add(CertificateFactory.getInstance("X.509").generateCertificate(in));
        parsed.add(base64);
        return true;
      } catch (CertificateException | IllegalArgumentException e) {
        skipped++;
        return false;
      }
    }

    private static List<Path> files(Path source) {
      if (!Files.isDirectory(source)) {
        return List.of(source);
      }
      try (Stream<Path> files = Files.list(source)) {
        return files.filter(Files::isRegularFile).sorted().toList();
      } catch (IOException e) {
        return List.of();
      }
    }

    /// Returns an empty string if the file is unreadable or too large.
    private static String text(Path file) {
      try (InputStream in = Files.newInputStream(file)) {
        byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
        return bytes.length > MAX_FILE_BYTES ? "" : new String(bytes, StandardCharsets.ISO_8859_1);
      } catch (IOException e) {
        return "";
      }
    }
  }
}
