package io.scheduleddb.server.dev;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.service.TestClock;
import io.scheduleddb.scheduler.testclock.SteppedScheduler;
import io.scheduleddb.server.command.NodeUrl;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.web.RestServer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// A node for users' tests. It has the regular API, scheduler, store and deliveries, but an
/// in-memory log and a clock that is advanced through the API. No other kind of node has such a
/// clock.
final class DevNode implements TestClock, AutoCloseable {
  private final ModuleOptionsFactory options;
  private final Instant start;
  private final Path folder;
  private final FailStop failStop;
  private final RestServer web;
  private final Peer self;
  private int instanceCount;
  private volatile DevInstance instance;

  /// The instance before the last reset. Workers keep polling during a reset, so its store stays
  /// open until the next one.
  private @Nullable DevInstance previous;

  /// Starts a node. It accepts requests as soon as this constructor returns.
  ///
  /// @param folder the data directory
  DevNode(DevSettings settings, Path folder, String version, FailStop failStop) {
    this.options = new ModuleOptionsFactory(settings.configuration(), version);
    this.start = settings.now();
    this.folder = folder;
    this.failStop = failStop;
    this.web = RestServer.start(options.web(), this);
    this.self = new Peer(options.configuration().node(), "", url().substring("http://".length()));
    this.instance = startInstance(start);
    web.introduce(new DevCluster(options.configuration(), self, UUID.randomUUID(), this::now));
    web.serve(instance.services());
  }

  private DevInstance startInstance(Instant now) {
    Path own = folder.resolve("world-" + ++instanceCount);
    DevInstance made = new DevInstance(options, own, self, now, web.telemetry(), failStop);
    made.start();
    return made;
  }

  SteppedScheduler scheduler() {
    return instance.scheduler();
  }

  int port() {
    return web.port();
  }

  /// Returns the URL for clients on this machine.
  String url() {
    Configuration.Address http = options.configuration().http();
    return NodeUrl.of(null, new Configuration.Address(http.host(), port()), false).toString();
  }

  @Override
  public Instant now() {
    return instance.scheduler().instant();
  }

  @Override
  public Moved move(Move move) {
    try {
      return instance.scheduler().move(move).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException refusal ? refusal : e;
    }
  }

  @Override
  public void callsTake(String url, Duration duration) {
    instance.scheduler().callsTake(url, duration);
  }

  /// Replaces the whole instance, so that no state can be left over.
  @Override
  public synchronized Instant reset(@Nullable Instant now) {
    instance.stop();
    closePrevious();
    previous = instance;
    instance = startInstance(now == null ? start : now);
    web.serve(instance.services());
    return now();
  }

  private void closePrevious() {
    if (previous != null) {
      previous.close();
      previous = null;
    }
  }

  @Override
  public void close() {
    web.stopping();
    synchronized (this) {
      instance.stop();
    }
    // Requests read the stores until the server has closed.
    web.close();
    synchronized (this) {
      closePrevious();
      instance.close();
    }
  }
}
