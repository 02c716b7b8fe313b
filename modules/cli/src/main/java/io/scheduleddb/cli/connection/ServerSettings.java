package io.scheduleddb.cli.connection;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.ClientVariables;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TextFile;
import io.scheduleddb.client.ScheduledDbClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The server's address and the client's credentials.
///
/// @param key the API key, or null to send none
/// @param authorities the file with the CA certificates to trust, or null for the platform's
/// @param namespace the namespace that commands use
public record ServerSettings(
    URI url,
    @Nullable String key,
    @Nullable Path authorities,
    String namespace,
    NetworkOptions network) {
  static final URI STANDARD = URI.create("http://localhost:8080");

  public ServerSettings {
    // The HTTP client would reject such a key too, but would print it in the error.
    if (key != null && key.chars().anyMatch(c -> Character.isISOControl(c) || c > 0xff)) {
      throw CliException.usage("the API key contains a line break or another invalid character");
    }
  }

  /// The connection options on the command line. An absent option is null.
  public record Flags(
      @Nullable String server,
      @Nullable String keyFile,
      @Nullable String caFile,
      @Nullable String context,
      @Nullable String namespace,
      NetworkOptions network) {}

  /// Resolves the settings from options, then environment variables, then the current context. A
  /// context's key is sent only to that context's server.
  public static ServerSettings of(Flags flags, Terminal terminal) {
    ContextFile.Context base = context(flags, terminal);
    String keyFile = flags.keyFile() == null ? base.keyFile() : flags.keyFile();
    String key = flags.keyFile() == null ? base.key() : null;
    String caFile = flags.caFile() == null ? base.caFile() : flags.caFile();
    return new ServerSettings(
        url(base.url()),
        key == null && keyFile != null ? key(keyFile, terminal) : key,
        caFile == null ? null : Path.of(caFile),
        Namespaces.checked(namespace(flags, base, terminal)),
        network(flags, base, terminal));
  }

  /// Returns a copy that addresses all namespaces.
  public ServerSettings ofAll() {
    return new ServerSettings(url, key, authorities, Namespaces.ALL, network);
  }

  /// Returns a Java client for this server and for the other nodes of its cluster.
  public ScheduledDbClient client(List<String> otherNodes) {
    String[] nodes =
        Stream.concat(Stream.of(url), otherNodes.stream().map(ServerSettings::url))
            .map(URI::toString)
            .toArray(String[]::new);
    ScheduledDbClient.Builder client = ScheduledDbClient.builder(nodes).namespace(namespace);
    if (key != null && !key.isEmpty()) {
      client.apiKey(key);
    }
    if (network.proxy() != null) {
      client.proxy(network.proxy());
    }
    SSLContext tls = network.tls(authorities);
    if (tls != null) {
      client.sslContext(tls);
    }
    return client.build();
  }

  private static NetworkOptions network(Flags flags, ContextFile.Context base, Terminal terminal) {
    NetworkOptions variables = NetworkOptions.ofVariables(terminal);
    return flags
        .network()
        .over(
            flags.context() == null
                ? variables.over(base.network())
                : base.network().over(variables))
        .checked();
  }

  /// Resolves the namespace. Like any option, `--context` takes precedence over the variable.
  private static String namespace(Flags flags, ContextFile.Context base, Terminal terminal) {
    String given = flags.namespace();
    if (given == null && flags.context() != null) {
      given = base.namespace();
    }
    if (given == null) {
      given = terminal.variable(ClientVariables.NAMESPACE);
    }
    if (given == null) {
      given = base.namespace();
    }
    return given == null ? Namespaces.DEFAULT : given;
  }

  private static ContextFile.Context context(Flags flags, Terminal terminal) {
    String url = flags.server() == null ? terminal.variable(ClientVariables.URL) : flags.server();
    String name =
        flags.context() == null ? terminal.variable(ClientVariables.CONTEXT) : flags.context();
    if (flags.server() != null && flags.context() != null) {
      throw CliException.usage("--server and --context cannot be used together");
    }
    if (flags.context() != null || url == null) {
      ContextFile.Context context = ContextFile.of(terminal).chosen(name);
      if (context != null) {
        return context;
      }
    }
    return new ContextFile.Context(
        "",
        url == null ? STANDARD.toString() : url,
        terminal.variable(ClientVariables.KEY_FILE),
        terminal.variable(ClientVariables.KEY),
        terminal.variable(ClientVariables.CA_FILE),
        null,
        NetworkOptions.NONE);
  }

  /// Returns the first key in a file. The admin key file may contain comments, and has two keys
  /// during a rotation.
  private static String key(String file, Terminal terminal) {
    try {
      return TextFile.read(file, terminal)
          .lines()
          .map(String::strip)
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .findFirst()
          .orElse("");
    } catch (CliException e) {
      throw CliException.usage("cannot read the key file " + file);
    }
  }

  /// Parses a server address. The scheme defaults to `http`.
  static URI url(String given) {
    try {
      URI url = URI.create(given.contains("://") ? given : "http://" + given);
      boolean plain = url.getUserInfo() == null && url.getQuery() == null;
      if (List.of("http", "https").contains(url.getScheme()) && url.getHost() != null && plain) {
        return url;
      }
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    throw CliException.usage(
        "\"" + given + "\" must be a server URL such as https://scheduler.example.com");
  }

  /// Omits the key, which must never appear in a message.
  @Override
  public String toString() {
    return "ServerSettings[" + url + "]";
  }
}
