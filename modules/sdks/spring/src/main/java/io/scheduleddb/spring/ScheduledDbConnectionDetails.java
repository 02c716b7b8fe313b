package io.scheduleddb.spring;

import java.util.List;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/**
 * The location of the cluster. A bean of this type takes precedence over {@code scheduled-db.url}.
 * Docker Compose and {@code @ServiceConnection} provide one for the image {@code scheduled-db}.
 */
@FunctionalInterface
public interface ScheduledDbConnectionDetails extends ConnectionDetails {
  /** Returns the URLs of the nodes or of their load balancer. */
  List<String> getUrls();
}
