package io.scheduleddb.sdk.spring;

import io.scheduleddb.spring.JobHandler;
import io.scheduleddb.spring.ScheduledDbAutoConfiguration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/// An application that begins to shut down while its handler hangs.
@ImportAutoConfiguration(ScheduledDbAutoConfiguration.class)
public class HangingApplication {
  public static void main(String[] arguments) {
    SpringApplication.run(HangingApplication.class, arguments);
  }

  @JobHandler("hang")
  void hang() {
    // This blocks until the shutdown hooks have ended, and ignores interrupts.
    Runtime.getRuntime().exit(0);
  }
}
