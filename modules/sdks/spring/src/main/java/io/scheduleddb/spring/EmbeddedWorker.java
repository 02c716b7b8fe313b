package io.scheduleddb.spring;

import io.scheduleddb.client.AbandonedHandler;
import io.scheduleddb.client.HandlerInterceptor;
import io.scheduleddb.client.HandlerOptions;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.client.Worker;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Runs the annotated methods while the application context is running. It starts last and stops
 * first, so the beans that the methods use outlive it. Starting never waits for the cluster.
 */
final class EmbeddedWorker implements SmartInitializingSingleton, SmartLifecycle {
  private static final Log LOG = LogFactory.getLog(EmbeddedWorker.class);

  /** One in this many slots is kept for the scheduled methods. */
  private static final int SLOTS_PER_RESERVED_SLOT = 10;

  private final ConfigurableListableBeanFactory beans;
  private final ScheduledDbClient client;
  private final ApplicationQueue queue;
  private final JobDeclarations declarations;
  private final ScheduledDbProperties.WorkerProperties properties;
  private final Map<String, WorkHandler> handlers = new TreeMap<>();
  private volatile @Nullable Map<String, HandlerOptions> options;
  private volatile @Nullable Worker worker;
  private volatile @Nullable Thread synchronizer;
  private volatile List<ListedTasks.Entry> scheduledMethods = List.of();
  private volatile String workerName = "";

  EmbeddedWorker(
      ConfigurableListableBeanFactory beans,
      ScheduledDbClient client,
      ApplicationQueue queue,
      JobDeclarations declarations,
      ScheduledDbProperties.WorkerProperties properties) {
    this.beans = beans;
    this.client = client;
    this.queue = queue;
    this.declarations = declarations;
    this.properties = properties;
  }

  @Override
  public void afterSingletonsInstantiated() {
    JobMethods methods = JobMethods.find(beans, queue);
    options = methods.options();
    beans
        .getBeanProvider(ScheduledJobCustomizer.class)
        .orderedStream()
        .forEach(customizer -> methods.jobs().forEach(customizer::customize));
    if (properties.enabled()) {
      declarations.declare(
          DeclaredJobs.of(methods.jobs(), methods.disabled(), client.payloadCodec()));
      scheduledMethods = methods.scheduled();
      beans.getBean(HiddenMethods.class).watch(beans);
    }
    handlers.putAll(methods.handlers());
    beans
        .getBeanProvider(HandlerDecorator.class)
        .forEach(each -> handlers.replaceAll(each::decorate));
  }

  @Override
  public void start() {
    if (!properties.enabled() || isRunning()) {
      return;
    }
    if (!handlers.isEmpty()) {
      workerName = RunningInstances.newWorkerName(declarations.declared().version());
      Worker.Builder builder =
          client
              .worker(queue.name())
              .name(workerName)
              .concurrency(properties.concurrency())
              .prefetch(properties.prefetch())
              .heartbeatInterval(properties.heartbeatInterval())
              .stopTimeout(properties.stopTimeout())
              .shutdownTimeout(properties.shutdownTimeout());
      handlers.forEach((name, handler) ->
          builder.handle(name, Objects.requireNonNull(options().get(name)), handler));
      Set<String> scheduled = declarations.declared().enabled().keySet();
      if (!scheduled.isEmpty() && scheduled.size() < handlers.size()) {
        builder.reserve(properties.concurrency() / SLOTS_PER_RESERVED_SLOT, scheduled);
      }
      beans.getBeanProvider(HandlerInterceptor.class).orderedStream().forEach(builder::intercept);
      worker = builder.start();
      declarations.use(worker);
      LOG.info(
          "Running the handlers " + handlers.keySet() + " of the queue \"" + queue.name() + "\"");
    }
    Thread thread =
        Thread.ofPlatform()
            .name("scheduled-db-declarations")
            .daemon()
            .unstarted(() -> declarations.synchronizeEvery(properties.syncInterval()));
    synchronizer = thread;
    thread.start();
  }

  @Override
  public void stop() {
    Thread thread = synchronizer;
    Worker running = worker;
    if (thread != null) {
      thread.interrupt();
    }
    if (running != null) {
      running.close();
      // The client's own messages don't reach the application's log while the JVM shuts down.
      for (AbandonedHandler each : running.abandonedHandlers()) {
        LOG.warn(
            "Stopping without the abandoned handler %s, which ignored its stop signal in attempt %d of %s"
                .formatted(each.handler(), each.attempt(), each.executionId()));
      }
      if (!declarations.declared().enabled().isEmpty()) {
        RunningInstances.announceStop(client, queue, workerName);
      }
    }
    declarations.use(null);
    worker = null;
    synchronizer = null;
  }

  @Override
  public boolean isRunning() {
    return synchronizer != null;
  }

  /** Returns the worker, or empty if the application runs no handlers. */
  Optional<Worker> worker() {
    return Optional.ofNullable(worker);
  }

  List<ListedTasks.Entry> scheduledMethods() {
    return scheduledMethods;
  }

  /** Returns the options by handler, also for a bean that creates jobs while it is initialized. */
  Map<String, HandlerOptions> options() {
    Map<String, HandlerOptions> known = options;
    if (known == null) {
      known = JobMethods.find(beans, queue, /* mayCreateBeans= */ false).options();
      options = known;
    }
    return known;
  }
}
