package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Queue.Rate;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The parsed body of `PUT /namespaces/{name}`.
public final class NamespaceFields {
  public static final Map<String, FieldReader<NamespaceFields>> TABLE =
      Map.of(
          "max_jobs",
          field(in -> Scalars.integer(in, 1, Quota.MOST_JOBS), (f, v) -> f.maxJobs = v),
          "max_bytes",
          field(in -> Scalars.integer(in, 1, Quota.MAX_BYTES), (f, v) -> f.maxBytes = v),
          "create_rate",
          field(RateFields::read, (f, v) -> f.createRate = v),
          "call_rate",
          field(RateFields::read, (f, v) -> f.callRate = v),
          "concurrency",
          field(
              in -> (int) Scalars.integer(in, 1, Queue.MAX_CONCURRENCY),
              (f, v) -> f.concurrency = v),
          "on_failure",
          field(in -> NotificationFields.read(in, true), (f, v) -> f.onFailure = v),
          "on_success",
          field(in -> NotificationFields.read(in, false), (f, v) -> f.onSuccess = v),
          "name",
          field(in -> Scalars.text(in, 63), (f, v) -> f.name = v));

  /// The read-only fields, which appear only in responses.
  static final Set<String> SHOWN =
      Set.of(
          "jobs", "bytes", "bytes_by_kind", "record_bytes", "deleting", "created_at", "updated_at");

  private static final ObjectReader<NamespaceFields> READER =
      new ObjectReader<>(TABLE, SHOWN).ignoringReadOnly();

  private @Nullable String name;
  private long maxJobs;
  private long maxBytes;
  private @Nullable Rate createRate;
  private @Nullable Rate callRate;
  private int concurrency;
  private @Nullable NotificationRule onFailure;
  private @Nullable NotificationRule onSuccess;

  /// Parses the body for the namespace named `path`. An empty body sets no quotas.
  public static NamespaceFields read(String json, String path) {
    NamespaceFields fields = new NamespaceFields();
    if (!json.isEmpty()) {
      FieldErrors errors = new FieldErrors();
      READER.readBody(json, fields, errors);
      if (fields.name != null && !fields.name.equals(path)) {
        errors.add("/name", "must match the name in the path");
      }
      errors.refuse();
    }
    return fields;
  }

  public Quota quota() {
    return new Quota(maxJobs, createRate, callRate, concurrency, maxBytes);
  }

  public JobNotifications notifications() {
    return JobNotifications.of(onFailure, onSuccess);
  }
}
