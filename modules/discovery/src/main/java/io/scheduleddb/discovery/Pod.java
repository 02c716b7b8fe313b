package io.scheduleddb.discovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The files and variables that Kubernetes provides in every pod.
///
/// @param account the directory with the service account's `token`, `ca.crt` and `namespace`. They
///   are rotated while the pod runs, so they are read on each use
/// @param host `KUBERNETES_SERVICE_HOST`
/// @param port `KUBERNETES_SERVICE_PORT`
/// @param resolver the resolver configuration, which contains the cluster domain
/// @param hosts the hosts file, which contains the pod's own name
record Pod(Path account, @Nullable String host, @Nullable String port, Path resolver, Path hosts) {
  private static final Pattern DOMAIN = Pattern.compile("(?m)^search\\s(?:.*\\s)?svc\\.(\\S+)");

  /// Matches the line that the kubelet writes for a pod with a subdomain: its address, its fully
  /// qualified name, and its short name.
  private static final Pattern OWN_NAME =
      Pattern.compile("(?m)^\\S+\\s+([a-z0-9-]+)\\.([a-z0-9-]+)\\.[a-z0-9-]+\\.svc\\.\\S+\\s+\\1$");

  static Pod here() {
    return new Pod(
        Path.of("/var/run/secrets/kubernetes.io/serviceaccount"),
        System.getenv("KUBERNETES_SERVICE_HOST"),
        System.getenv("KUBERNETES_SERVICE_PORT"),
        Path.of("/etc/resolv.conf"),
        Path.of("/etc/hosts"));
  }

  /// Returns the API server's URL, or empty outside Kubernetes.
  Optional<String> api() {
    if (host == null || host.isBlank()) {
      return Optional.empty();
    }
    String named = host.indexOf(':') < 0 ? host : "[" + host + "]";
    return Optional.of("https://" + named + (port == null || port.isBlank() ? "" : ":" + port));
  }

  String token() throws IOException {
    return Files.readString(account.resolve("token")).strip();
  }

  byte[] caCertificates() throws IOException {
    return Files.readAllBytes(account.resolve("ca.crt"));
  }

  Optional<String> namespace() {
    return read(account.resolve("namespace")).map(String::strip).filter(n -> !n.isEmpty());
  }

  /// Returns the headless service in this pod's DNS name, if any. StatefulSet pods have one.
  Optional<String> service() {
    return read(hosts).map(OWN_NAME::matcher).filter(Matcher::find).map(found -> found.group(2));
  }

  /// Returns the cluster domain with a leading dot, such as `.cluster.local`. If it is unknown,
  /// returns an empty string, and peer names are then resolved through the DNS search domains.
  String domain() {
    return read(resolver)
        .map(DOMAIN::matcher)
        .filter(Matcher::find)
        .map(found -> "." + found.group(1))
        .orElse("");
  }

  private static Optional<String> read(Path file) {
    try {
      return Optional.of(Files.readString(file));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
