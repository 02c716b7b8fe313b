package io.scheduleddb.cli.connection;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonArray;
import java.util.ArrayList;
import java.util.List;

/// Determines whether the selected namespace caused a rejection, and if so, lists the namespaces
/// that the user can select instead.
final class NamespaceCheck {
  /// The maximum number of namespaces in a message.
  private static final int SHOWN = 20;

  private final ServerConnection server;
  private final String chosen;
  private boolean passed;

  NamespaceCheck(ServerConnection server, String chosen) {
    this.server = server;
    this.chosen = chosen;
    this.passed = chosen.equals(Namespaces.ALL);
  }

  /// Checks the namespace after a rejection. The check runs only once, because a command may
  /// request many jobs that don't exist yet.
  ///
  /// @throws CliException if the namespace doesn't exist or is not accessible
  void after(RefusedException refusal) {
    if (!passed && refusal.isNotFound()) {
      requireExistence();
      passed = true;
    } else if (!passed && refusal.isForbidden()) {
      requireAccess();
      passed = true;
    }
  }

  private void requireExistence() {
    if (chosen.equals(Namespaces.DEFAULT)) {
      return;
    }
    try {
      server.get(RequestUrl.of("namespaces", chosen));
    } catch (RefusedException e) {
      if (e.isNotFound()) {
        throw new CliException(
            CliException.REFUSED, "namespace \"" + chosen + "\" not found" + others());
      }
    }
  }

  private String others() {
    List<String> names = new ArrayList<>();
    try {
      server.forEach(
          RequestUrl.of("namespaces"),
          "namespaces",
          SHOWN + 1,
          each -> names.add(JsonFields.text(each, "name")));
    } catch (RefusedException e) {
      return e.isNotFound() ? ": this server's release doesn't support namespaces" : "";
    }
    return names.size() > SHOWN
        ? ". Run scheduled-db namespaces to list the namespaces"
        : ". Available namespaces: " + String.join(", ", names);
  }

  /// Fails if the key or user has access only to other namespaces.
  private void requireAccess() {
    if (server.get(RequestUrl.of("session")).body().get("namespaces") instanceof JsonArray names) {
      List<String> open = names.stream().map(JsonFields::text).toList();
      if (!open.isEmpty() && !open.contains("*") && !open.contains(chosen)) {
        throw new CliException(
            CliException.REFUSED,
            "you have no access to namespace \"%s\". Add -n %s"
                .formatted(chosen, String.join(" or -n ", open)));
      }
    }
  }
}
