package io.scheduleddb.server.command;

import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.TlsSettings;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Determines the URL of the node that a command contacts.
public final class NodeUrl {
  /// The same option as in client commands.
  static final String SERVER = "--server";

  /// The older name of `--server`.
  static final String URL = "--url";

  /// The variable that sets the server for client commands.
  private static final String URL_VARIABLE = "SCHEDULED_DB_URL";

  private NodeUrl() {}

  /// Returns the URL for a command that any node can serve: the URL in `words`, otherwise
  /// `SCHEDULED_DB_URL`, otherwise the URL of the node that `configuration` describes.
  public static URI of(
      CommandArguments words, Configuration configuration, Map<String, String> environment) {
    String server = environment.getOrDefault(URL_VARIABLE, "");
    boolean named = words.has(SERVER) || words.has(URL) || server.isBlank();
    return named ? of(words, configuration) : url(server.strip());
  }

  /// Like [#of(CommandArguments, Configuration, Map)], but accepts several URLs with commas.
  static List<URI> all(
      CommandArguments words, Configuration configuration, Map<String, String> environment) {
    String variable = environment.getOrDefault(URL_VARIABLE, "");
    String given =
        words.options().getOrDefault(SERVER, words.options().getOrDefault(URL, variable));
    return given.contains(",")
        ? Stream.of(given.split(",", -1)).map(String::strip).map(NodeUrl::url).toList()
        : List.of(of(words, configuration, environment));
  }

  /// Returns the URL in `words`, or otherwise the URL of the node that `configuration` describes.
  public static URI of(CommandArguments words, Configuration configuration) {
    String given = words.has(SERVER) ? words.option(SERVER) : words.option(URL);
    return of(given, ownAddress(configuration), configuration.tls() != null);
  }

  /// Returns the node's HTTP address. If the node's certificate isn't valid for it, as is usual on
  /// Kubernetes, returns a name of this node that the certificate is valid for.
  private static Configuration.Address ownAddress(Configuration configuration) {
    Configuration.Address http = configuration.http();
    TlsSettings tls = configuration.tls();
    if (tls == null) {
      return http;
    }
    return Stream.of(local(http.host()), configuration.advertisedHost(), "localhost")
        .filter(tls.node()::isValidFor)
        .findFirst()
        .map(host -> new Configuration.Address(host, http.port()))
        .orElse(http);
  }

  /// @param given the URL from the operator, or null for the local node with these settings
  /// @param tls whether the local node uses HTTPS
  public static URI of(@Nullable String given, Configuration.Address own, boolean tls) {
    return given == null
        ? URI.create((tls ? "https://" : "http://") + local(own.host()) + ":" + own.port())
        : url(given);
  }

  /// Returns the local address of a node that listens on `host`.
  private static String local(String host) {
    String bare = host.replace("[", "").replace("]", "");
    return switch (bare) {
      case "0.0.0.0" -> "127.0.0.1";
      case "::" -> "[::1]";
      default -> bare.indexOf(':') >= 0 ? "[" + bare + "]" : bare;
    };
  }

  private static URI url(String given) {
    try {
      URI url = URI.create(given);
      String scheme = String.valueOf(url.getScheme());
      boolean plain = url.getUserInfo() == null && url.getQuery() == null;
      if (List.of("http", "https").contains(scheme) && url.getHost() != null && plain) {
        return url;
      }
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    throw new InvalidSettingException(
        SERVER + ": \"" + given + "\" must be a URL such as http://host:8080");
  }
}
