package io.scheduleddb.server.dev;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.service.TestClock;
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

/// A node for tests of users: the same API, scheduler, store and deliveries as any other, with a
/// log in memory and a clock that its API moves. It is the only kind of node that has such a clock.
final class DevNode implements TestClock, AutoCloseable {
  private final ModuleOptionsFactory options;
  private final Instant start;
  private final Path folder;
  private final FailStop failStop;
  private final RestServer web;
  private final Peer self;
  private int worlds;
  private volatile DevInstance world;

  /// Starts one; on return it takes requests.
  ///
  /// @param folder for its data
  DevNode(DevSettings settings, Path folder, String version, FailStop failStop) {
    this.options = new ModuleOptionsFactory(settings.configuration(), version);
    this.start = settings.now();
    this.folder = folder;
    this.failStop = failStop;
    this.web = RestServer.start(options.web(), this);
    this.self = new Peer(options.configuration().node(), "", url().substring("http://".length()));
    this.world = world(start);
    web.introduce(new DevCluster(options.configuration(), self, UUID.randomUUID(), this::now));
    web.serve(world.services());
  }

  private DevInstance world(Instant now) {
    Path own = folder.resolve("world-" + ++worlds);
    DevInstance made = new DevInstance(options, own, self, now, web.telemetry(), failStop);
    made.start();
    return made;
  }

  int port() {
    return web.port();
  }

  /// Where clients on this machine reach it.
  String url() {
    Configuration.Address http = options.configuration().http();
    return NodeUrl.of(null, new Configuration.Address(http.host(), port()), false).toString();
  }

  @Override
  public Instant now() {
    return world.scheduler().instant();
  }

  @Override
  public Moved move(Move move) {
    try {
      return world.scheduler().move(move).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException refusal ? refusal : e;
    }
  }

  @Override
  public void callsTake(String url, Duration duration) {
    world.scheduler().callsTake(url, duration);
  }

  /// Everything is new: nothing can be left over.
  @Override
  public synchronized Instant reset(@Nullable Instant now) {
    world.close();
    world = world(now == null ? start : now);
    web.serve(world.services());
    return now();
  }

  @Override
  public void close() {
    web.stopping();
    synchronized (this) {
      world.close();
    }
    web.close();
  }
}
