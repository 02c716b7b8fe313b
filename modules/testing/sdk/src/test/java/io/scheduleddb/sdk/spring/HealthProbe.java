package io.scheduleddb.sdk.spring;

import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;

/// Reads the starter's health indicator.
public final class HealthProbe {
  private HealthProbe() {}

  /// Returns the status, followed by the details.
  public static String of(ApplicationContext context) {
    return context.getBean("scheduledDbHealthIndicator", HealthIndicator.class).health().toString();
  }
}
