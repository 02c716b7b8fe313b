package io.scheduleddb.cli.connection;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;

/// Namespace names on the command line and in URL paths.
public final class Namespaces {
  /// The namespace that is used when none is specified.
  public static final String DEFAULT = NamespaceName.DEFAULT.value();

  /// The path segment that selects all namespaces.
  public static final String ALL = "-";

  private Namespaces() {}

  /// Validates a name that the user supplied, and returns it.
  public static String checked(String name) {
    if (!NamespaceName.isValid(name)) {
      throw CliException.usage(
          "invalid namespace name \"%s\": use at most %d lowercase letters, digits and hyphens"
              .formatted(name, NamespaceName.MAX_LENGTH));
    }
    return name;
  }

  /// Returns the namespace of a resource in a response.
  public static String of(JsonObject shown) {
    String namespace = JsonFields.text(shown, "namespace");
    return namespace.isEmpty() ? DEFAULT : namespace;
  }
}
