package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.Action;

/// Deletes one resource by name.
final class DeleteAction {
  private DeleteAction() {}

  /// @param list the collection's path segment, such as `queues`
  /// @param word the singular name, for the output
  static Action of(String list, String word) {
    return invocation -> {
      String name = invocation.arguments().getFirst();
      invocation.server().send("DELETE", RequestUrl.of(list, name), null);
      invocation.terminal().out().println(word + "/" + name + " deleted");
      return 0;
    };
  }
}
