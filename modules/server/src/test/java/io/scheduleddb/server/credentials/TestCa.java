package io.scheduleddb.server.credentials;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/// Issues certificates with `openssl`.
///
/// @param file the CA's certificate, followed by its key
record TestCa(Path file) {
  static final String BOTH_USAGES = "extendedKeyUsage=serverAuth,clientAuth";

  static TestCa create(Path folder, String name) throws Exception {
    return new TestCa(request(folder, name, 90, List.of()));
  }

  /// Returns a file with a new certificate, followed by its key.
  Path issue(String name, int days, String... extensions) throws Exception {
    List<String> options = new ArrayList<>(List.of("-CA", file.toString()));
    options.addAll(List.of("-addext", "basicConstraints=CA:FALSE"));
    for (String extension : extensions) {
      options.addAll(List.of("-addext", extension));
    }
    return request(file.resolveSibling(""), name, days, options);
  }

  /// Returns a certificate for both usages and the given alternative names.
  List<X509Certificate> chain(String names) throws Exception {
    return CertificateFile.read(issue("any", 2, BOTH_USAGES, "subjectAltName=" + names));
  }

  private static Path request(Path folder, String name, int days, List<String> options)
      throws Exception {
    Path file = Files.createTempFile(folder, name, ".pem");
    Path key = Path.of(file + ".key");
    List<String> command =
        new ArrayList<>(
            List.of(
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes".split(" ")));
    command.addAll(List.of("-days", String.valueOf(days), "-subj", "/CN=" + name));
    command.addAll(List.of("-out", file.toString(), "-keyout", key.toString()));
    command.addAll(options);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return Files.writeString(file, Files.readString(file) + Files.readString(key));
  }
}
