package io.scheduleddb.cli.work;

import io.scheduleddb.cli.receiver.ListedCommand;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.DocumentFile;
import io.scheduleddb.cli.terminal.SourceValue;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.client.Worker;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The file from which a worker gets its handlers.
record CommandsFile(String name, Terminal terminal, WorkerOutput output) {
  /// Returns a handler for each command.
  ///
  /// @throws CliException if the file is invalid
  Map<String, CommandHandler> read() {
    List<SourceValue> documents = DocumentFile.parse(name, terminal);
    Map<String, CommandHandler> handlers = new TreeMap<>();
    ListedCommand.read(documents, name, ExitPolicy.FIELDS)
        .forEach((handler, command) -> {
          SourceValue source = documents.getFirst().member("commands").member(handler);
          handlers.put(handler, new CommandHandler(command, ExitPolicy.read(source), output));
        });
    return handlers;
  }

  /// Replaces the worker's handlers, unless the file has become invalid.
  synchronized void reload(Worker worker) {
    try {
      Map<String, CommandHandler> handlers = read();
      worker.replaceHandlers(handlers);
      output.say("Reloaded " + name + ": " + CountText.of(handlers.size(), "command"));
    } catch (CliException | IllegalArgumentException | IllegalStateException e) {
      output.say("Reloading failed, so the previous commands stay in use: " + e.getMessage());
    }
  }
}
