package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.JsonText;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The content of a notification, independent of its format.
///
/// @param id identifies the notification across retries
/// @param event the name of the event, such as `failed`
/// @param job the job that it reports on; null for a digest or a test
/// @param text one or two sentences, which contain unescaped user text
/// @param details all details of the event, in the form of the CloudEvent body
/// @param link the related page of the dashboard, or null
/// @param alert the alert to open, update or resolve, if the destination is an alerting service
record NotificationMessage(
    String id,
    String event,
    NamespaceName namespace,
    @Nullable JobId job,
    Instant at,
    String text,
    JsonText details,
    @Nullable String link,
    Alert alert) {

  /// Returns the text with the namespace, because one channel may serve several teams.
  String summary() {
    return namespace.isDefault() ? text : namespace + ": " + text;
  }

  /// The alert that a notification opens, updates or resolves. `kind` and `key` identify it within
  /// the cluster, so they contain nothing that can change while the alert is open.
  ///
  /// @param key the qualified job ID if it is about one job; otherwise any other distinguishing
  ///   value
  /// @param expiresAt when the alert ends unless it is resolved earlier; null to resolve it now
  record Alert(Kind kind, String key, @Nullable Instant expiresAt) {
    enum Kind {
      JOB,
      MISSED,
      DIGEST,
      TEST
    }

    boolean isResolved() {
      return expiresAt == null;
    }
  }
}
