package io.scheduleddb.scheduler.replay.state;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.api.codec.ApiKeyCodec;
import io.scheduleddb.api.codec.SecretCodec;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.lease.QuotaWait;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.api.store.JobStore;

/// Namespaces, credentials and the audit log.
final class NamespaceRows {
  private NamespaceRows() {}

  static void add(Rows rows) {
    JobStore.Reader reader = rows.reader();
    for (Namespace namespace : reader.namespaces().namespaces("", Rows.ALL)) {
      NamespaceName name = namespace.name();
      rows.put(
          "namespace " + name.value(),
          fields(namespace)
              .add("jobs", rows.writer().namespaces().jobs(name))
              .add("record_bytes", reader.recordUsage().bytes(name), bytes -> Long.toString(bytes))
              .add("next_create_micros", rows.writer().namespaces().nextCreate(name)));
      for (QuotaWait wait : rows.writer().queues().turns().line(name)) {
        rows.put(
            "quota_wait " + wait.queue(),
            new Fields().add("number", wait.number()).add("offered", wait.offeredAt()));
      }
    }
    reader
        .apiKeys()
        .keys("", Rows.ALL)
        .forEach(key -> rows.put("api_key " + key.id(), fields(key)));
    for (Secret secret : reader.secrets().secrets("", Rows.ALL)) {
      rows.put("secret " + secret.name(), fields(secret));
    }
    rows.put("audit_settings", fields(reader.audit().settings()));
    for (AuditRecord audit :
        reader.audit().records(AuditFilter.NONE, Long.MAX_VALUE, Rows.ALL).records()) {
      // The hash covers all fields of the record.
      rows.put(
          "audit " + audit.number(),
          new Fields()
              .add("action", audit.entry().request().action())
              .add("subject", audit.entry().subject())
              .add("hash", audit.hash()));
    }
  }

  private static Fields fields(AuditStore.Settings settings) {
    Fields fields =
        new Fields()
            .add("new_cluster", settings.firstRelease() != AuditStore.FirstRelease.BEFORE_1_2);
    return switch (settings.mode()) {
      case DETAILED -> fields;
      case SUMMARIES_NEAR_QUOTA -> fields.add("summaries", "near_quota");
      case SUMMARIES -> fields.add("summaries", "all");
      case ALL_SUMMARIES_NEAR_QUOTA -> fields.add("summaries", "every_kind_near_quota");
      case ALL_SUMMARIES -> fields.add("summaries", "every_kind");
      case EXTENDED_SUMMARIES_NEAR_QUOTA -> fields.add("summaries", "extended_near_quota");
      case EXTENDED_SUMMARIES -> fields.add("summaries", "extended");
    };
  }

  static Fields fields(Namespace namespace) {
    Quota quota = namespace.quota();
    return new Fields()
        .add("name", namespace.name().value())
        .add("max_jobs", quota.maxJobs())
        .add("max_bytes", quota.maxBytes())
        .add("create_rate", quota.createRate(), QueueRows::text)
        .add("call_rate", quota.callRate(), QueueRows::text)
        .add("concurrency", quota.concurrency())
        .add("on_failure", namespace.notifications().onFailure(), NotificationRule::text)
        .add("on_success", namespace.notifications().onSuccess(), NotificationRule::text)
        .add("deleting", namespace.deleting())
        .add("created", namespace.createdAt())
        .add("updated", namespace.updatedAt());
  }

  static Fields fields(ApiKey key) {
    return new Fields().add("encoded", ApiKeyCodec.toBytes(key));
  }

  static Fields fields(Secret secret) {
    return new Fields().add("encoded", SecretCodec.toBytes(secret));
  }
}
