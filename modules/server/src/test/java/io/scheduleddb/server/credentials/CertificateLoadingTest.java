package io.scheduleddb.server.credentials;

import static io.scheduleddb.server.credentials.TestCa.BOTH_USAGES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.server.credentials.NodeCertificate.Pair;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Tests which certificate files a node accepts at startup and as renewals.
@Tag("extended")
@ExtendWith(OpensslCondition.class)
class CertificateLoadingTest {
  private static final String N1 = "subjectAltName=DNS:n1.test";
  private static final String SERVER_ONLY = "extendedKeyUsage=serverAuth";

  @TempDir private Path folder;
  private TestCa ca;
  private Duration elapsed = Duration.ZERO;

  @BeforeEach
  void createCa() throws Exception {
    ca = TestCa.create(folder, "nodes");
  }

  private Instant now() {
    return Instant.now().plus(elapsed);
  }

  private NodeTls node(Path file, boolean hasPeers) {
    return new NodeTls(
        new TlsFiles(file, file, ca.file(), null),
        new NodeTls.Place("n1.test", "c", hasPeers, List.of()),
        this::now);
  }

  private static void assertRefused(String reason, Executable loading) {
    String message = assertThrows(IllegalArgumentException.class, loading).getMessage();
    assertTrue(String.valueOf(message).contains(reason), message);
  }

  @Test
  void aCombinedFileWorksInAnyOrder() throws Exception {
    Path file = ca.issue("n1", 2, N1);
    String pem = Files.readString(file);
    String certificate = pem.substring(0, pem.indexOf("-----BEGIN PRIVATE"));
    String key = pem.substring(certificate.length());
    String issuer = Files.readString(ca.file()).split("-----BEGIN PRIVATE", 2)[0];
    Pair expected = Pair.read(Files.writeString(file, certificate + issuer + key), file);
    assertEquals(2, expected.chain().size());
    for (String content :
        List.of(
            key + certificate + issuer,
            issuer + key + certificate,
            ("Bag Attributes: Zoë\n" + certificate + "\n" + key + issuer).replace("\n", "\r\n"))) {
      assertEquals(expected, Pair.read(Files.writeString(file, content), file));
    }
    Files.writeString(file, key + certificate + issuer.substring(0, 100));
    assertRefused("incomplete certificate", () -> Pair.read(file, file));
    assertRefused("has no certificate", () -> Pair.read(Files.writeString(file, key), file));
    assertRefused("has no usable key", () -> Pair.read(Files.writeString(file, certificate), file));
    Files.writeString(file, certificate + key.replace("PRIVATE", "ENCRYPTED PRIVATE"));
    assertRefused("is encrypted", () -> Pair.read(file, file));
  }

  @Test
  void aFileThatCannotBeReadIsExplained() throws Exception {
    Path missing = folder.resolve("missing.pem");
    assertRefused(
        "TLS_KEY_FILE can't be used: " + missing + " doesn't exist", () -> node(missing, false));
    assertRefused("is a directory", () -> node(folder, false));
    Path link = Files.createSymbolicLink(folder.resolve("link.pem"), missing);
    assertRefused("is a link to a file that doesn't exist", () -> node(link, false));
    // Permissions don't restrict root, who may be running the tests.
    String denied = CredentialFile.reason(missing, new AccessDeniedException(missing.toString()));
    assertTrue(denied.startsWith("isn't readable by the user " + System.getProperty("user.name")));
  }

  @Test
  void aNodeDoesNotStartWithACertificateThatCannotWork() throws Exception {
    NodeTls valid = node(ca.issue("n1", 2, N1, BOTH_USAGES), true);
    assertEquals(List.of(), valid.validate());
    assertRefused("clientAuth", node(ca.issue("n1", 2, N1, SERVER_ONLY), true)::validate);
    assertRefused(
        "serverAuth", node(ca.issue("n1", 2, N1, "extendedKeyUsage=clientAuth"), false)::validate);
    elapsed = Duration.ofDays(3);
    assertRefused("expired at", valid::validate);
    elapsed = Duration.ofDays(-1);
    assertRefused("isn't valid before", valid::validate);
  }

  @Test
  void aSingleNodeNeedsOnlyAServerCertificateFromAnyCa() throws Exception {
    Path file = TestCa.create(folder, "public").issue("www", 2, SERVER_ONLY);
    assertEquals(List.of(), node(file, false).validate());
  }

  @Test
  void aClusterNodeWarnsAboutAnotherHostAndAnotherCa() throws Exception {
    List<String> warnings = node(TestCa.create(folder, "other").issue("n2", 2), true).validate();
    assertEquals(2, warnings.size(), warnings::toString);
    assertTrue(warnings.getFirst().contains("can't be verified with the CAs in TLS_CA_FILE"));
    assertTrue(warnings.getLast().endsWith("is for [n2], not for RAFT_ADVERTISE_HOST n1.test"));
  }

  private CertificateRenewal renewal(Path file) {
    var cluster = new CertificateRules.Cluster("n1.test", ca.file(), List.of());
    return new CertificateRenewal(file, file, new CertificateRules(cluster)::defects, this::now);
  }

  private static void replace(Path file, Path with) throws IOException {
    Files.write(file, Files.readAllBytes(with));
  }

  @Test
  void anInvalidRenewalNeverReplacesTheCertificateInUse() throws Exception {
    Path file = ca.issue("n1", 30, N1);
    CertificateRenewal renewal = renewal(file);
    ReloadedFile<Pair> inUse = ReloadedFile.of("TLS_CERT_FILE", renewal);
    Pair first = inUse.get();
    elapsed = Duration.ofDays(3);
    for (Path invalid :
        List.of(
            ca.issue("n1", 2, N1),
            ca.issue("n1", 30, N1, SERVER_ONLY),
            ca.issue("n1", 30, "subjectAltName=DNS:n2.test"),
            TestCa.create(folder, "other").issue("n1", 30, N1))) {
      replace(file, invalid);
      assertRefused("the certificate in " + file, renewal::read);
      inUse.reload();
      assertEquals(first, inUse.get());
    }
    replace(file, ca.issue("n1", 30, N1));
    inUse.reload();
    assertNotEquals(first, inUse.get());
  }

  @Test
  void aDoubtfulRenewalIsBetterThanAnExpiredCertificate() throws Exception {
    Path file = ca.issue("n1", 2, N1);
    CertificateRenewal renewal = renewal(file);
    Pair first = renewal.read();
    replace(file, TestCa.create(folder, "other").issue("n1", 30, N1));
    elapsed = Duration.ofDays(3);
    assertNotEquals(first, renewal.read());
  }
}
