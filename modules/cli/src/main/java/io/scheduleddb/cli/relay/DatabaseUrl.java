package io.scheduleddb.cli.relay;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.ClientVariables;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TextFile;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The URL that `psql` and most drivers accept, as the settings of the JDBC driver. No message
/// quotes the URL, because it may contain a password.
///
/// @param address the hosts and the encoded name of the database
record DatabaseUrl(String address, Map<String, String> properties) {
  private static final int MAX_HOSTS = 16;
  private static final int MAX_PORT = 65_535;
  private static final Pattern HOST =
      Pattern.compile("(?<name>[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(?<port>\\d{1,5}))?");
  private static final Pattern URL =
      Pattern.compile(
          "(?<jdbc>jdbc:)?(?:postgres(?:ql)?|postgis|pg?sql|timescale(?:db|gis)?)(?:\\+\\w+)?://"
              + "(?:(?<user>[^:/?]*)(?::(?<password>[^/?]*))?@)?"
              + "(?<hosts>[^/?@]*)/(?<database>[^/?@]+)(?:\\?(?<query>.*))?");

  private static final Pattern COMMENT = Pattern.compile("\\s#");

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
      throw malformed();
    }
    Map<String, String> parameters = new LinkedHashMap<>();
    parameters.put("user", decode(url.group("user")));
    parameters.put("password", decode(url.group("password")));
    String query = Objects.toString(url.group("query"), "");
    // Only in a JDBC URL does a plus sign stand for a space.
    addParameters(parameters, url.group("jdbc") == null ? query : query.replace('+', ' '));
    String hosts = Objects.toString(parameters.remove("host"), url.group("hosts"));
    String database = URLEncoder.encode(decode(url.group("database")), StandardCharsets.UTF_8);
    String address = withPorts(hosts, parameters.remove("port")) + "/" + database;
    return new DatabaseUrl(address, DriverProperties.of(parameters, environment));
  }

  /// Returns a URL that accepts only a server that can write, whatever this one asks for.
  DatabaseUrl toPrimary() {
    Map<String, String> changed = new HashMap<>(properties);
    changed.put("targetServerType", "primary");
    return new DatabaseUrl(address, Map.copyOf(changed));
  }

  boolean requiresPrimary() {
    return "primary".equals(properties.get("targetServerType"));
  }

  private static void addParameters(Map<String, String> parameters, String query) {
    for (String parameter : query.split("&", -1)) {
      if (parameter.isEmpty()) {
        continue;
      }
      String[] parts = parameter.split("=", 2);
      if (parts.length < 2) {
        throw invalid("a parameter has no value; expected NAME=VALUE");
      }
      // SQLAlchemy repeats this parameter for each host.
      boolean isList = parts[0].equals("host");
      parameters.merge(
          parts[0],
          decode(parts[1]),
          (old, value) -> isList ? old + "," + value : value.isEmpty() ? old : value);
    }
  }

  /// Checks the hosts, and adds the parameter `port`, which has one port for all or one for each.
  private static String withPorts(String hosts, @Nullable String portParameter) {
    String[] each = hosts.split(",", -1);
    String[] ports = portParameter == null ? new String[0] : portParameter.split(",", -1);
    if (each.length > MAX_HOSTS || (ports.length > 1 && ports.length != each.length)) {
      throw malformed();
    }
    List<String> addresses = new ArrayList<>();
    for (int i = 0; i < each.length; i++) {
      Matcher host = HOST.matcher(each[i]);
      if (!host.matches()) {
        throw malformed();
      }
      String port = ports.length == 0 ? host.group("port") : ports[i % ports.length];
      if (port != null
          && !(port.matches("0*[1-9]\\d{0,4}") && Integer.parseInt(port) <= MAX_PORT)) {
        throw invalid("a port is out of range; expected 1 to " + MAX_PORT);
      }
      addresses.add(host.group("name") + (port == null ? "" : ":" + port));
    }
    return String.join(",", addresses);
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

  private static CliException malformed() {
    return invalid(
        "expected postgresql://[USER[:PASSWORD]@]HOST[:PORT]/DATABASE[?NAME=VALUE&...], with"
            + " special characters percent-encoded. The relay supports only PostgreSQL over TCP");
  }

  static CliException invalid(String reason) {
    return CliException.usage("invalid " + ClientVariables.OUTBOX_URL + ": " + reason);
  }

  /// Omits the credentials.
  @Override
  public String toString() {
    return address;
  }
}
