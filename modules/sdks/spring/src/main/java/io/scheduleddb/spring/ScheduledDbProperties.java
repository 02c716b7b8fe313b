package io.scheduleddb.spring;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** The starter's properties. {@code spring-configuration-metadata.json} describes each of them. */
@ConfigurationProperties("scheduled-db")
record ScheduledDbProperties(
    @DefaultValue List<String> url,
    @Nullable String apiKey,
    @DefaultValue("default") String namespace,
    @Nullable Path trust,
    @Nullable String sslBundle,
    @Nullable String proxy,
    @DefaultValue("10s") Duration timeLimit,
    @Nullable String queue,
    @DefaultValue WorkerProperties worker,
    @DefaultValue OutboxProperties outbox,
    @DefaultValue StepProperties steps,
    @DefaultValue HealthProperties health) {

  record WorkerProperties(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("10") int concurrency,
      @DefaultValue("100") int prefetch,
      @DefaultValue("5s") Duration heartbeatInterval,
      @DefaultValue("20s") Duration shutdownTimeout,
      @DefaultValue("5s") Duration stopTimeout,
      @DefaultValue("10s") Duration syncInterval) {
    WorkerProperties {
      if (prefetch < 0 || prefetch > 100) {
        throw new IllegalArgumentException(
            "scheduled-db.worker.prefetch is " + prefetch + "; expected an integer from 0 to 100");
      }
      if (syncInterval.toMillis() < 100) {
        throw new IllegalArgumentException(
            "scheduled-db.worker.sync-interval is " + syncInterval + "; expected at least 100ms");
      }
    }
  }

  record HealthProperties(@DefaultValue("false") boolean strict) {}

  record StepProperties(
      @Nullable Boolean transactional,
      @DefaultValue("false") boolean exactlyOnce,
      @DefaultValue("scheduled_db_steps") String table,
      @DefaultValue("false") boolean createTable) {}

  record OutboxProperties(
      @DefaultValue("false") boolean enabled,
      @DefaultValue("scheduled_db_outbox") String table,
      @DefaultValue("false") boolean createTable,
      @DefaultValue("1s") Duration pollInterval) {}

  /** Omits the API key. */
  @Override
  public String toString() {
    return "ScheduledDbProperties[url=" + url + "]";
  }
}
