package io.scheduleddb.delivery;

import io.scheduleddb.delivery.connection.HappyEyeballs;
import io.scheduleddb.delivery.connection.Origin;
import io.scheduleddb.delivery.connection.OriginConnection;
import io.scheduleddb.delivery.connection.Resolver;
import io.scheduleddb.delivery.egress.EgressRules;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The resources that all calls share: the connection pool, the resolver and the deadline thread.
/// Thread-safe.
final class CallContext implements AutoCloseable {
  private final CallSenderOptions options;
  private final String userAgent;
  private final Resolver resolver;
  private final Dialer dialer;
  private final TargetCheck check;
  private final ConnectionPool pool;
  private final AccessTokenCache accessTokens = new AccessTokenCache(System::nanoTime);
  private final ScheduledThreadPoolExecutor deadlines;

  CallContext(CallSenderOptions options) {
    this.options = options;
    this.userAgent = "scheduled-db/" + options.version();
    CallSenderOptions.Network network = options.network();
    this.resolver = new Resolver(network.names()::addresses, network.resolverThreads());
    EgressRules rules = network.rules();
    this.dialer =
        new Dialer(resolver, network.tls(), rules, network.proxies(), HappyEyeballs::connect);
    this.check = new TargetCheck(resolver, rules);
    this.pool = new ConnectionPool(options.reuse());
    this.deadlines =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("delivery-deadlines").daemon().factory());
    deadlines.setRemoveOnCancelPolicy(true);
    var _ =
        deadlines.scheduleWithFixedDelay(
            () -> pool.sweep(System.nanoTime()), 1, 1, TimeUnit.SECONDS);
  }

  CallSenderOptions options() {
    return options;
  }

  /// Implements [io.scheduleddb.api.delivery.CallSender#rejectionReason].
  @Nullable String rejectionReason(String url) {
    return check.rejectionReason(url);
  }

  AccessTokenCache accessTokens() {
    return accessTokens;
  }

  String userAgent() {
    return userAgent;
  }

  /// Runs `task` on the deadline thread after `delay`.
  Future<?> after(Duration delay, Runnable task) {
    return deadlines.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /// Returns a connection for exclusive use, reusing an idle one if possible.
  @SuppressWarnings("ThreadPriorityCheck") // Only the cost depends on the order of threads.
  OriginConnection connect(Origin origin) throws IOException, InterruptedException {
    @Nullable OriginConnection idle = pool.take(origin, System.nanoTime());
    if (idle == null) {
      // In a burst, new calls can be queued ahead of those whose responses have arrived. Letting
      // those finish first is cheaper than opening a connection, above all with TLS.
      Thread.yield();
      idle = pool.take(origin, System.nanoTime());
    }
    return idle == null ? dialer.open(origin) : idle;
  }

  /// Returns a reusable connection to the pool.
  void recycle(OriginConnection connection) {
    pool.put(connection, System.nanoTime());
  }

  @Override
  public void close() {
    deadlines.shutdownNow();
    resolver.close();
    pool.close();
  }
}
