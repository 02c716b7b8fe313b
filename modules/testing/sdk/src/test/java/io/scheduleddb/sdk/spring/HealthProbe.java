package io.scheduleddb.sdk.spring;

import java.lang.reflect.Method;
import org.springframework.context.ApplicationContext;

/// Reads the health indicator by reflection, because its type differs between Spring Boot 3 and 4.
public final class HealthProbe {
  private HealthProbe() {}

  /// Returns the status, followed by the details.
  public static String of(ApplicationContext context) throws ReflectiveOperationException {
    Object indicator = context.getBean("scheduledDbHealthIndicator");
    Method health = indicator.getClass().getInterfaces()[0].getMethod("health");
    return health.invoke(indicator).toString();
  }
}
