package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The cluster that sends notifications.
///
/// @param cluster its ID
/// @param publicUrl the base URL of its dashboard, or null if it isn't configured
public record NotificationOrigin(String cluster, @Nullable String publicUrl) {
  public static NotificationOrigin of(SchedulerOptions.Notifications options) {
    return new NotificationOrigin(options.cluster().toString(), options.publicUrl());
  }

  /// Returns a URI that no other cluster has.
  String source() {
    return Objects.requireNonNullElse(publicUrl, "urn:uuid:" + cluster);
  }

  /// Returns the URL of a page of the dashboard, or null if it is unknown.
  @Nullable String link(NamespaceName namespace, String page) {
    String query = namespace.isDefault() ? "" : "?namespace=" + namespace;
    return publicUrl == null ? null : publicUrl + "/ui" + query + "#/" + page;
  }
}
