package io.scheduleddb.spring;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** The queue that all instances of the application share. */
record ApplicationQueue(String name) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._~-]{1,128}");

  /** Returns the configured queue, or one named after the application or else its package. */
  static ApplicationQueue of(
      @Nullable String configured, Environment environment, BeanFactory beans) {
    if (configured != null && !configured.isBlank()) {
      return new ApplicationQueue(checked("scheduled-db.queue", configured));
    }
    String application = environment.getProperty("spring.application.name", "");
    if (!StringUtils.hasText(application) && AutoConfigurationPackages.has(beans)) {
      application = AutoConfigurationPackages.get(beans).stream().findFirst().orElse("");
    }
    if (!StringUtils.hasText(application)) {
      // An application in the default package, as in a first example.
      application = "application";
    }
    return new ApplicationQueue(
        checked("the default for scheduled-db.queue", application.strip().replace(' ', '-')));
  }

  /** Returns a name if it is valid for a job or a handler. */
  static String checkedId(String source, String name) {
    if (!NAME.matcher(name.replace(':', '.')).matches()) {
      throw new IllegalArgumentException(
          source + " is \"" + name + "\"; expected 1 to 128 characters from A-Z a-z 0-9 . _ ~ - :");
    }
    return name;
  }

  private static String checked(String source, String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          source + " is \"" + name + "\"; expected 1 to 128 characters from A-Z a-z 0-9 . _ ~ -");
    }
    return name;
  }
}
