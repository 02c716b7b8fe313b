package io.scheduleddb.cli.relay;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.ClientVariables;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TextFile;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;

/// Translates the URL that `psql` and most drivers accept into the settings of the JDBC driver.
/// That driver ignores what it doesn't know, so a misspelled `sslmode` is rejected here. No message
/// quotes the URL, because it may contain a password.
///
/// @param address the hosts and the encoded name of the database
record DatabaseUrl(String address, Map<String, String> properties) {
  private static final String HOST = "(?:[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::\\d{1,5})?";
  private static final Pattern URL =
      Pattern.compile(
          "(?<jdbc>jdbc:)?postgres(?:ql)?(?:\\+\\w+)?://"
              + "(?:(?<user>[^:/?]*)(?::(?<password>[^/?]*))?@)?"
              + ("(?<hosts>" + HOST + "(?:," + HOST + "){0,15})")
              + "/(?<database>[^/?@]+)(?:\\?(?<query>.*))?");

  private static final Pattern COMMENT = Pattern.compile("\\s#");

  /// The parameters that the JDBC driver names differently.
  private static final Map<String, String> RENAMED =
      Map.of(
          "application_name", "ApplicationName",
          "channel_binding", "channelBinding",
          "connect_timeout", "connectTimeout",
          "sslnegotiation", "sslNegotiation",
          "schema", "currentSchema");

  private static final Map<String, String> VARIABLES =
      Map.of(
          "PGUSER", "user",
          "PGPASSWORD", "password",
          "PGOPTIONS", "options",
          "PGCHANNELBINDING", "channelBinding",
          "PGSSLMODE", "sslmode",
          "PGSSLCERT", "sslcert",
          "PGSSLKEY", "sslkey",
          "PGSSLROOTCERT", "sslrootcert");

  /// Named statements are off, because they don't survive PgBouncer's transaction pooling.
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "ApplicationName", "scheduled-db relay",
          "gssEncMode", "disable",
          "prepareThreshold", "0",
          "socketTimeout", "60",
          "targetServerType", "primary");

  /// Reads the URL from its variable or file.
  static DatabaseUrl of(Terminal terminal) {
    String url = terminal.variable(ClientVariables.OUTBOX_URL);
    String file = terminal.variable(ClientVariables.OUTBOX_URL_FILE);
    if (url != null && file == null) {
      return parse(url, terminal.environment());
    }
    if (file != null && url == null) {
      return parse(TextFile.read(file, terminal).strip(), terminal.environment());
    }
    throw CliException.usage(
        "set exactly one of %s, such as postgresql://user:password@host/database, and %s"
            .formatted(ClientVariables.OUTBOX_URL, ClientVariables.OUTBOX_URL_FILE));
  }

  static DatabaseUrl parse(String text, Map<String, String> environment) {
    Matcher url = URL.matcher(text);
    if (COMMENT.matcher(text).find(text.indexOf('@') + 1)) {
      throw invalid("it ends with a comment; put that on its own line, or write # as %23");
    }
    if (!url.matches()) {
      throw invalid(
          "expected postgresql://[USER[:PASSWORD]@]HOST[:PORT]/DATABASE[?NAME=VALUE&...], with"
              + " special characters percent-encoded. The relay supports only PostgreSQL over TCP");
    }
    Map<String, String> properties = new HashMap<>(DEFAULTS);
    VARIABLES.forEach((variable, name) -> put(properties, name, environment.get(variable)));
    put(properties, "user", decode(url.group("user")));
    put(properties, "password", decode(url.group("password")));
    String query = url.group("query");
    if (query != null) {
      // Only in a JDBC URL does a plus sign stand for a space.
      addParameters(properties, url.group("jdbc") == null ? query : query.replace('+', ' '));
    }
    if (properties.remove("sslrootcert", "system")) {
      properties.put("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
      properties.putIfAbsent("sslmode", "verify-full");
    } else if (properties.containsKey("sslrootcert")) {
      // With a CA, psql also verifies the certificate in this mode.
      properties.replace("sslmode", "require", "verify-ca");
    }
    String database = URLEncoder.encode(decode(url.group("database")), StandardCharsets.UTF_8);
    return new DatabaseUrl(url.group("hosts") + "/" + database, Map.copyOf(properties));
  }

  private static void addParameters(Map<String, String> properties, String query) {
    for (String parameter : query.split("&", -1)) {
      // The relay connects only to a primary anyway.
      if (parameter.matches("|target_session_attrs=(read-write|primary|any)")) {
        continue;
      }
      String[] parts = parameter.split("=", 2);
      if (parts.length < 2) {
        throw invalid("a parameter has no value; expected NAME=VALUE");
      }
      String name = RENAMED.getOrDefault(parts[0], parts[0]);
      if (PGProperty.forName(name) == null) {
        throw invalid(
            "unknown parameter \"%s\"; expected sslmode, sslrootcert, %s, or another one of the PostgreSQL JDBC driver"
                .formatted(name, String.join(", ", new TreeSet<>(RENAMED.keySet()))));
      }
      String value = decode(parts[1]);
      boolean isOneName = parts[0].equals("schema");
      put(properties, name, isOneName ? '"' + value.replace("\"", "\"\"") + '"' : value);
    }
  }

  private static void put(Map<String, String> properties, String name, @Nullable String value) {
    if (value != null && !value.isEmpty()) {
      properties.put(name, value);
    }
  }

  private static String decode(@Nullable String text) {
    try {
      return text == null
          ? ""
          : URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw invalid("a percent sign must be written as %25");
    }
  }

  private static CliException invalid(String reason) {
    return CliException.usage("invalid " + ClientVariables.OUTBOX_URL + ": " + reason);
  }

  /// Omits the credentials.
  @Override
  public String toString() {
    return address;
  }
}
