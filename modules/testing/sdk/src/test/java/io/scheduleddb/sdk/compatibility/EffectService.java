package io.scheduleddb.sdk.compatibility;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The service that the handlers of one execution call. It records each request's body as an
/// effect, and fails or holds the calls that the scenario names.
final class EffectService implements HttpHandler {
  private final Scenario scenario;
  private final List<String> effects = new ArrayList<>();
  private @Nullable HttpExchange held;
  private int heldStatus;

  EffectService(Scenario scenario) {
    this.scenario = scenario;
  }

  @Override
  public synchronized void handle(HttpExchange exchange) throws IOException {
    String effect = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    effects.add(effect);
    int status = Collections.frequency(effects, effect) <= scenario.failures(effect) ? 503 : 204;
    if (effects.size() == scenario.number("holds", 0)) {
      held = exchange;
      heldStatus = status;
    } else {
      respond(exchange, status);
    }
  }

  /// Counts a call that a recording made.
  synchronized void add(String effect) {
    effects.add(effect);
  }

  synchronized List<String> effects() {
    return List.copyOf(effects);
  }

  /// Waits for the held call, if the scenario has one.
  void awaitHeldCall() {
    Await.LONG.until(
        "the held call arrives", () -> effects().size() >= scenario.number("holds", 0));
  }

  synchronized void releaseHeldCall() throws IOException {
    respond(Objects.requireNonNull(held), heldStatus);
  }

  private static void respond(HttpExchange exchange, int status) throws IOException {
    try (exchange) {
      // A call would fail if it reused a connection just as that timed out.
      exchange.getResponseHeaders().add("Connection", "close");
      exchange.sendResponseHeaders(status, -1);
    }
  }
}
