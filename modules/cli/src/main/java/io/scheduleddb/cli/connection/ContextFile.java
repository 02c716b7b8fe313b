package io.scheduleddb.cli.connection;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.ClientVariables;
import io.scheduleddb.cli.terminal.DocumentFile;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.PrivateFile;
import io.scheduleddb.cli.terminal.SourceValue;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TextFile;
import io.scheduleddb.cli.terminal.YamlDocuments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The user's saved server connections by name, and the current one.
public final class ContextFile {
  private final Path file;
  private final Map<String, Context> contexts = new LinkedHashMap<>();
  private @Nullable String current;

  /// A server with its credentials.
  ///
  /// @param keyFile the file that contains the API key
  /// @param key the API key itself
  /// @param caFile the file with the CA certificates to trust
  /// @param namespace the default namespace for commands
  public record Context(
      String name,
      String url,
      @Nullable String keyFile,
      @Nullable String key,
      @Nullable String caFile,
      @Nullable String namespace,
      NetworkOptions network) {}

  private ContextFile(Path file) {
    this.file = file;
  }

  /// Loads the user's context file. A missing file has no contexts.
  public static ContextFile of(Terminal terminal) {
    ContextFile contexts = new ContextFile(path(terminal));
    if (Files.notExists(contexts.file)) {
      return contexts;
    }
    String name = contexts.file.toString();
    List<SourceValue> documents = YamlDocuments.parse(TextFile.read(name, terminal), name);
    if (!documents.isEmpty()) {
      contexts.read(DocumentFile.single(documents, name, "configuration"), home(terminal));
    }
    return contexts;
  }

  /// Returns the path of the user's context file, whether or not it exists.
  public static Path path(Terminal terminal) {
    String configured = terminal.variable(ClientVariables.CONFIG);
    if (configured != null) {
      return Path.of(configured);
    }
    String base = terminal.variable("XDG_CONFIG_HOME");
    String home = home(terminal);
    Path folder = base != null ? Path.of(base) : Path.of(home == null ? "." : home, ".config");
    return folder.resolve("scheduled-db").resolve("config.yaml");
  }

  private void read(SourceValue root, @Nullable String home) {
    root.requireKeys("the configuration", List.of("current", "contexts"));
    current = maybe(root, "current");
    SourceValue all = root.member("contexts");
    if (!all.isNull()) {
      for (String name : all.object("contexts").keySet()) {
        contexts.put(name, context(name, all.member(name), home));
      }
    }
  }

  private static Context context(String name, SourceValue fields, @Nullable String home) {
    String title = "context \"" + name + "\"";
    fields.requireKeys(
        title,
        List.of(
            "url",
            "key_file",
            "key",
            "ca_file",
            "namespace",
            "proxy",
            "client_cert",
            "client_key"));
    String url = maybe(fields, "url");
    if (url == null) {
      throw fields.error(title + " is missing the required field url");
    }
    return new Context(
        name,
        url,
        atHome(maybe(fields, "key_file"), home),
        maybe(fields, "key"),
        atHome(maybe(fields, "ca_file"), home),
        maybe(fields, "namespace"),
        new NetworkOptions(
            maybe(fields, "proxy"),
            atHome(maybe(fields, "client_cert"), home),
            atHome(maybe(fields, "client_key"), home)));
  }

  private static @Nullable String maybe(SourceValue object, String name) {
    String text = object.member(name).text(name);
    return text.isEmpty() ? null : text;
  }

  private static @Nullable String atHome(@Nullable String path, @Nullable String home) {
    return path != null && home != null && path.startsWith("~/") ? home + path.substring(1) : path;
  }

  public List<Context> all() {
    return List.copyOf(contexts.values());
  }

  public @Nullable String current() {
    return current;
  }

  /// Returns the named context, or the current one if `name` is null. Returns null if there is no
  /// current context.
  @Nullable Context chosen(@Nullable String name) {
    String chosen = name == null ? current : name;
    return chosen == null ? null : context(chosen);
  }

  /// @throws CliException if no context has this name
  public Context context(String name) {
    Context context = contexts.get(name);
    if (context == null) {
      String known =
          contexts.isEmpty()
              ? "it has no contexts"
              : "available contexts: " + String.join(", ", contexts.keySet());
      throw CliException.usage("context \"" + name + "\" not found in " + file + "; " + known);
    }
    return context;
  }

  /// Adds or replaces a context. It becomes the current context if there is none.
  public void put(Context context) {
    contexts.put(context.name(), context);
    current = current == null ? context.name() : current;
  }

  public void remove(String name) {
    contexts.remove(context(name).name());
    current = name.equals(current) ? null : current;
  }

  public void use(String name) {
    current = context(name).name();
  }

  /// Writes the file atomically. Only its owner can read it, because it may contain keys.
  public void save() {
    Map<String, Object> root = new LinkedHashMap<>();
    if (current != null) {
      root.put("current", current);
    }
    Map<String, Object> all = new LinkedHashMap<>();
    contexts.forEach((name, context) -> {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("url", context.url());
      put(fields, "key_file", context.keyFile());
      put(fields, "key", context.key());
      put(fields, "ca_file", context.caFile());
      put(fields, "namespace", context.namespace());
      put(fields, "proxy", context.network().proxy());
      put(fields, "client_cert", context.network().clientCert());
      put(fields, "client_key", context.network().clientKey());
      all.put(name, fields);
    });
    root.put("contexts", all);
    try {
      PrivateFile.write(
          file, YamlDocuments.write(JsonDocuments.JSON.createObjectBuilder(root).build()));
    } catch (IOException e) {
      throw CliException.usage("cannot write " + file);
    }
  }

  private static void put(Map<String, Object> fields, String name, @Nullable String value) {
    if (value != null) {
      fields.put(name, value);
    }
  }

  private static @Nullable String home(Terminal terminal) {
    String home = terminal.variable("HOME");
    return home == null ? terminal.variable("USERPROFILE") : home;
  }
}
