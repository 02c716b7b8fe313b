package io.scheduleddb.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.scheduleddb.client.HandlerInterceptor;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.outbox.Outbox;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/**
 * Adds a logging context, observations, metrics and a health indicator if the application has the
 * libraries for them.
 */
@Configuration(proxyBeanMethods = false)
final class ActuatorConfiguration {
  private static final String HEALTH_ENABLED = "management.health.scheduled-db.enabled";

  @Bean
  StarterHealth scheduledDbHealth(
      ScheduledDbClient client,
      EmbeddedWorker worker,
      JobDeclarations declarations,
      HiddenMethods hidden,
      ObjectProvider<Outbox> outbox,
      ScheduledDbProperties properties) {
    return new StarterHealth(
        client, worker, declarations, hidden, outbox.getIfUnique(), properties.health().strict());
  }

  @Bean
  @Order(Ordered.HIGHEST_PRECEDENCE + 1)
  @ConditionalOnClass(name = "org.slf4j.MDC")
  HandlerInterceptor scheduledDbMdc() {
    return new HandlerMdc();
  }

  @Bean
  @Order(Ordered.HIGHEST_PRECEDENCE + 2)
  HandlerInterceptor scheduledDbObservations(ObjectProvider<ObservationRegistry> registries) {
    return new HandlerObservations(registries.getIfUnique(() -> ObservationRegistry.NOOP));
  }

  /** As a fallback, this doesn't compete with Spring's holder where an application injects one. */
  @Bean
  @Fallback
  ScheduledTaskHolder scheduledDbTasks(EmbeddedWorker worker, ScheduledDbClient client) {
    return new ListedTasks(worker, client);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
  static final class Metrics {
    @Bean
    StarterMeters scheduledDbMeters(
        ObjectProvider<MeterRegistry> registries, ObjectProvider<Outbox> outboxes) {
      return new StarterMeters(registries, outboxes);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  @ConditionalOnProperty(name = HEALTH_ENABLED, havingValue = "true", matchIfMissing = true)
  static final class HealthCheck {
    @Bean
    HealthIndicator scheduledDbHealthIndicator(StarterHealth health) {
      return () -> {
        StarterHealth.Report report = health.check();
        return Health.status(report.status()).withDetails(report.details()).build();
      };
    }
  }
}
