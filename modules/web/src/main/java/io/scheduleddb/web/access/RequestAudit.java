package io.scheduleddb.web.access;

import io.helidon.webserver.http.ServerRequest;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.web.observe.NodeLifecycle;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Records requests in the audit log: the caller of each change, and counts of denied requests.
/// Does nothing if API keys are disabled.
public final class RequestAudit {
  /// Keeps denied requests from flooding the log. Each node writes up to this many distinct records
  /// per minute, and counts further denials together under the actor `others`.
  private static final int MAX_RECORDS_PER_FLUSH = 50;

  /// Once this many records are pending, new records omit the requested resource, so that a caller
  /// who tries many names can't crowd out the records of other callers.
  private static final int MAX_RECORDS_WITH_SUBJECT = 25;

  private static final Duration FLUSH_INTERVAL = Duration.ofMinutes(1);
  private static final String OTHERS = "others";

  private final boolean enabled;
  private final NodeLifecycle node;
  private final Map<AuditEntry, Integer> refused = new LinkedHashMap<>();
  private boolean flushing;

  RequestAudit(boolean enabled, NodeLifecycle node) {
    this.enabled = enabled;
    this.node = node;
  }

  /// Runs `response`, attributing its changes to the caller with `rights`.
  ///
  /// @param action the endpoint's method and path template
  /// @param subject the requested resource, which is recorded if the request is denied
  public <T> T of(
      AccessRights rights,
      ServerRequest request,
      String action,
      @Nullable String subject,
      Supplier<? extends T> response) {
    if (!enabled) {
      return response.get();
    }
    try {
      return ScopedValue.where(AuditedRequest.CURRENT, audited(rights, request, action))
          .call(response::get);
    } catch (ProblemException refusal) {
      if (refusal.problem().kind() == Problem.Kind.FORBIDDEN) {
        forbidden(rights, request, action, subject);
      }
      throw refusal;
    }
  }

  private static AuditedRequest audited(AccessRights by, ServerRequest request, String action) {
    return new AuditedRequest(by.name(), by.key(), ClientAddress.of(request), action);
  }

  /// Records a request that was denied for lack of a permission.
  void forbidden(
      AccessRights rights, ServerRequest request, String action, @Nullable String subject) {
    refused(audited(rights, request, action), subject, AuditEntry.Result.FORBIDDEN);
  }

  /// Records a request that was denied for lack of a valid key.
  ///
  /// @param key the ID of the key that was sent, if any
  void unauthorized(@Nullable String key, ServerRequest request, String action) {
    AuditedRequest audited =
        new AuditedRequest(AccessRights.ANYONE.name(), key, ClientAddress.of(request), action);
    refused(audited, null, AuditEntry.Result.UNAUTHORIZED);
  }

  private void refused(AuditedRequest request, @Nullable String subject, AuditEntry.Result result) {
    if (!enabled) {
      return;
    }
    synchronized (refused) {
      AuditEntry kind = new AuditEntry(request, subject, result, 1);
      if (refused.size() >= MAX_RECORDS_WITH_SUBJECT && !refused.containsKey(kind)) {
        kind = new AuditEntry(request, null, result, 1);
      }
      if (refused.size() >= MAX_RECORDS_PER_FLUSH && !refused.containsKey(kind)) {
        kind = new AuditEntry(new AuditedRequest(OTHERS, null, OTHERS, OTHERS), null, result, 1);
      }
      refused.merge(kind, 1, Integer::sum);
      if (flushing) {
        return;
      }
      flushing = true;
    }
    Thread.ofVirtual().name("audit-refusals").start(this::flushUntilIdle);
  }

  /// Writes the first denial immediately, and later ones in batches once a minute.
  private void flushUntilIdle() {
    try {
      while (flush()) {
        Thread.sleep(FLUSH_INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Writes the pending denials and returns whether there were any.
  private boolean flush() {
    List<AuditEntry> entries;
    synchronized (refused) {
      flushing = !refused.isEmpty();
      entries =
          refused.entrySet().stream().map(each -> counted(each.getKey(), each.getValue())).toList();
      refused.clear();
    }
    NodeServices parts = node.parts();
    if (!entries.isEmpty() && parts != null) {
      parts.services().audit().note(entries);
    }
    return !entries.isEmpty();
  }

  private static AuditEntry counted(AuditEntry kind, int count) {
    return new AuditEntry(kind.request(), kind.subject(), kind.result(), count);
  }
}
