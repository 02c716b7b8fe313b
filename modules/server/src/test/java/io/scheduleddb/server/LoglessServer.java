package io.scheduleddb.server;

import io.scheduleddb.api.service.CallSettings;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.testkit.simulation.SimulatedLog;
import io.scheduleddb.web.RestServer;
import io.scheduleddb.web.WebOptions;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/// Starts the REST API of a node that has no log, for requests that store nothing.
final class LoglessServer {
  private LoglessServer() {}

  /// Starts a server on a free port. The services see a frozen time, and the API uses `clock`.
  static RestServer start(Path directory, InstantSource clock) {
    RestServer rest =
        RestServer.start(
            new WebOptions(
                "127.0.0.1",
                0,
                "n",
                "v",
                WebOptions.Access.open(null),
                Path.of("target"),
                null,
                WebOptions.Limits.DEFAULT,
                null,
                List::of,
                WebOptions.Browsers.DEFAULT),
            Tracing.NONE);
    var log = new SimulatedLog(_ -> null, _ -> 0, () -> true);
    var services = SimulateTest.services(directory.resolve("scratch"), SimulateTest.FROZEN_CLOCK);
    rest.serve(new NodeServices(services, log, null, null, null, clock, CallSettings.NONE));
    return rest;
  }
}
