package io.scheduleddb.web.binding;

import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.secret.SecretText;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The secrets that a job or a queue refers to, by their names within its namespace.
///
/// @param inserted the secrets whose values are inserted into requests, such as in a URL or header
/// @param signing the secret that signs calls, or null
record SecretReferences(Set<String> inserted, @Nullable String signing) {
  static SecretReferences of(JobDraft draft) {
    return of(
            draft.get(JobSchema.WEBHOOK_URL, ""),
            draft.get(JobSchema.WEBHOOK_HEADERS, List.of()),
            JobNotifications.of(draft.get(JobSchema.ON_FAILURE), draft.get(JobSchema.ON_SUCCESS)),
            draft.get(JobSchema.SIGNING_SECRET))
        .and(draft.get(JobSchema.OAUTH2));
  }

  static SecretReferences of(JobSpec spec) {
    Target target = spec.target();
    return of(
            Objects.requireNonNullElse(target.url(), ""),
            target.headers(),
            spec.notifications(),
            target.proof().secret())
        .and(target.proof().oauth());
  }

  static SecretReferences of(Queue queue) {
    return of(queue.notifications(), queue.signingSecret()).and(queue.oauth());
  }

  /// Returns the secrets that the notification rules use, plus the signing secret.
  static SecretReferences of(JobNotifications notifications, @Nullable String signing) {
    return of("", List.of(), notifications, signing);
  }

  private static SecretReferences of(
      String url,
      List<Target.Header> headers,
      JobNotifications notifications,
      @Nullable String signing) {
    Set<String> names = new TreeSet<>(SecretText.names(url));
    headers.forEach(header -> names.addAll(SecretText.names(header.value())));
    names.addAll(names(notifications.onFailure()));
    names.addAll(names(notifications.onSuccess()));
    return new SecretReferences(names, signing);
  }

  private static List<String> names(@Nullable NotificationRule rule) {
    NotificationDestination destination = rule == null ? null : rule.destination();
    if (destination == null) {
      return List.of();
    }
    return Stream.concat(
            Stream.of(destination.url(), Objects.requireNonNullElse(destination.routingKey(), "")),
            destination.headers().stream().map(Target.Header::value))
        .flatMap(text -> SecretText.names(text).stream())
        .toList();
  }

  private SecretReferences and(@Nullable OAuthClient oauth) {
    Set<String> names = new TreeSet<>(inserted);
    names.addAll(SecretText.names(oauth == null ? "" : oauth.clientSecret()));
    return new SecretReferences(names, signing);
  }

  /// Returns the names of all secrets.
  SortedSet<String> all() {
    SortedSet<String> all = new TreeSet<>(inserted);
    if (signing != null) {
      all.add(signing);
    }
    return all;
  }
}
