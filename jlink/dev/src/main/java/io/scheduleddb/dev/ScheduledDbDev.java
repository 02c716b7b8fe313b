package io.scheduleddb.dev;

/**
 * Documents the artifact {@code scheduled-db-dev}, which contains the portable jar and has no API.
 * While it is on the class path and no URL is set, the Spring Boot starter runs that jar.
 */
public final class ScheduledDbDev {
  private ScheduledDbDev() {}
}
