package io.scheduleddb.cli.receiver;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.cli.terminal.CellText;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.client.signature.SignatureCheck;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/// Runs a command for each call, and responds with 200 if it succeeds or 500 if it fails. The body
/// is the end of the command's output, which the server stores in the job's history.
final class CommandReceiver implements AutoCloseable {
  /// Exceeds the largest body that the server sends.
  private static final int MAX_BODY_BYTES = 1 << 20;

  private final Map<String, ListedCommand> commands;
  private final SignatureCheck signatureCheck;
  private final Terminal terminal;
  private final CommandRuns runs = new CommandRuns();
  private final ReplayGuard replays = new ReplayGuard();
  private final HttpServer server;

  CommandReceiver(
      InetSocketAddress address,
      Map<String, ListedCommand> commands,
      SignatureCheck signatureCheck,
      Terminal terminal)
      throws IOException {
    this.commands = Map.copyOf(commands);
    this.signatureCheck = signatureCheck;
    this.terminal = terminal;
    server = HttpServer.create(address, 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::handle);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES);
      Headers headers = exchange.getRequestHeaders();
      String id = headers.getFirst("webhook-id");
      String timestamp = headers.getFirst("webhook-timestamp");
      String rejection =
          signatureCheck.rejectionReason(
              id, timestamp, headers.getFirst("webhook-signature"), body, terminal.now());
      String name = exchange.getRequestURI().getPath().replaceFirst("^/", "");
      ListedCommand command = commands.get(name);
      if (rejection == null && !replays.admits(id, timestamp, name)) {
        rejection = "this call was already received for another command";
      }
      if (rejection != null) {
        terminal.say(name + ": refused: " + rejection);
        respond(exchange, 401, rejection);
      } else if (command == null || id == null) {
        respond(exchange, 404, "unknown command \"" + name + "\"");
      } else {
        run(exchange, name, command, id);
      }
    }
  }

  private void run(HttpExchange exchange, String name, ListedCommand command, String id)
      throws IOException {
    Map<String, String> variables = CallVariables.of(id, exchange.getRequestHeaders());
    try {
      CommandRun run = runs.result(id, () -> CommandRun.of(command, variables));
      terminal.say(id + ": exit code " + run.exitCode());
      boolean succeeded = run.exitCode() == 0;
      respond(
          exchange,
          succeeded ? 200 : 500,
          succeeded ? run.output() : "exit code " + run.exitCode() + "\n" + run.output());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      respond(exchange, 503, "stopped");
    } catch (ExecutionException e) {
      terminal.say(name + ": " + CellText.clean(String.valueOf(e.getCause())));
      respond(exchange, 500, "cannot run the command");
    }
  }

  private static void respond(HttpExchange exchange, int status, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
    exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(bytes);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
