package io.scheduleddb.cli.relay;

import static io.scheduleddb.cli.relay.DatabaseUrl.invalid;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Translates the ways in which drivers ask for TLS, so that the relay's connection is at least as
/// strict as the application's.
final class TlsParameters {
  /// From the weakest to the strictest. `no-verify` is node-postgres's name for `require`.
  private static final List<String> MODES =
      List.of("disable", "allow", "prefer", "no-verify", "require", "verify-ca", "verify-full");

  private TlsParameters() {}

  /// Replaces `ssl`, `sslaccept` and `sslidentity` with the parameters of libpq.
  ///
  /// @param inherited the properties that apply unless a parameter overrides them
  static Map<String, String> inLibpqForm(Map<String, String> given, Map<String, String> inherited) {
    Map<String, String> parameters = new LinkedHashMap<>(given);
    String ssl = parameters.remove("ssl");
    parameters.values().removeIf(String::isEmpty);
    boolean verifies = translatePrisma(parameters);
    if (ssl != null) {
      switch (ssl.toLowerCase(Locale.ROOT)) {
        case "", "true", "1" -> verifies |= !parameters.containsKey("sslmode");
        case "false", "0" -> {}
        default -> requireAtLeast(parameters, "ssl", ssl);
      }
    }
    if (verifies) {
      requireAtLeast(parameters, "sslmode", "verify-full");
      Path defaultCa = Path.of(System.getProperty("user.home"), ".postgresql", "root.crt");
      boolean hasOwnFiles =
          Files.exists(defaultCa)
              || inherited.containsKey("sslrootcert")
              || inherited.containsKey("sslkey")
              || parameters.containsKey("sslkey");
      if (!hasOwnFiles) {
        parameters.putIfAbsent("sslrootcert", "system");
      }
    }
    return parameters;
  }

  /// Returns whether the parameters ask for a verified certificate.
  private static boolean translatePrisma(Map<String, String> parameters) {
    String accept = parameters.remove("sslaccept");
    String identity = parameters.remove("sslidentity");
    if (accept != null && !List.of("strict", "accept_invalid_certs").contains(accept)) {
      throw invalid(
          "sslaccept is \"%s\"; expected strict or accept_invalid_certs".formatted(accept));
    }
    boolean isStrict = "strict".equals(accept);
    // In Prisma, sslcert names the CA instead of the client's certificate.
    if ((accept != null || identity != null) && !parameters.containsKey("sslkey")) {
      String ca = parameters.remove("sslcert");
      if (ca != null && !"accept_invalid_certs".equals(accept)) {
        parameters.putIfAbsent("sslrootcert", ca);
      }
    }
    if (identity != null) {
      parameters.put("sslkey", identity);
    }
    return isStrict && !"disable".equals(parameters.get("sslmode"));
  }

  private static void requireAtLeast(Map<String, String> parameters, String name, String mode) {
    int current = strictness("sslmode", parameters.getOrDefault("sslmode", MODES.getFirst()));
    parameters.put("sslmode", MODES.get(Math.max(current, strictness(name, mode))));
  }

  private static int strictness(String name, String mode) {
    int strictness = MODES.indexOf(mode.toLowerCase(Locale.ROOT));
    if (strictness < 0) {
      throw invalid(
          "%s is \"%s\"; expected one of %s".formatted(name, mode, String.join(", ", MODES)));
    }
    return strictness;
  }

  /// Changes the properties that mean something else to libpq than to the JDBC driver.
  static void adaptToDriver(Map<String, String> properties) {
    properties.computeIfPresent("sslmode", (name, mode) -> MODES.get(strictness(name, mode)));
    if (properties.remove("sslrootcert", "system")) {
      properties.put("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
      properties.putIfAbsent("sslmode", "verify-full");
    } else if (properties.containsKey("sslrootcert")) {
      // With a CA, psql also verifies the certificate in this mode.
      properties.replace("sslmode", "require", "verify-ca");
    }
    properties.replace("sslmode", "no-verify", "require");
  }
}
