package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Endpoint;
import io.scheduleddb.web.http.QueryParameters;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// `GET /backup/log`: serves committed entries to an archiver.
public final class BackupLogEndpoint implements Endpoint.Action {
  private static final Pattern AFTER =
      Pattern.compile("([0-9a-f-]{36})/(\\d{1,18})/(-1|\\d{1,18})");
  private static final int MAX_AUDITED_CALLERS = 100;

  private final Set<AuditedRequest> audited = new HashSet<>();
  private Instant auditedHour = Instant.EPOCH;

  @Override
  public ApiResponse respond(ApiRequest exchange) {
    boolean restorable = exchange.query().bool("restorable");
    LogChunk chunk;
    try {
      chunk = exchange.parts().replicator().committedAfter(after(exchange));
    } catch (CompletionException e) {
      throw e.getCause() instanceof ProblemException refusal ? refusal : e;
    }
    exchange.confirmKey();
    if (AuditedRequest.CURRENT.isBound()
        && isFirstInHour(AuditedRequest.CURRENT.get(), exchange.parts().clock().instant())) {
      exchange.note(null);
    }
    if (restorable && !chunk.isFull()) {
      exchange.parts().snapshots().markBackedUp();
    }
    return ApiResponse.octets(chunk.encode());
  }

  private static @Nullable LogPosition after(ApiRequest exchange) {
    String text = exchange.query().one("after");
    if (text == null) {
      return null;
    }
    Matcher after = AFTER.matcher(text);
    if (!after.matches()) {
      throw QueryParameters.bad("after", "\"" + text + "\" must be CLUSTER_ID/TERM/INDEX");
    }
    String cluster = String.valueOf(exchange.cluster().self().cluster());
    if (!cluster.equals(after.group(1))) {
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "this node belongs to cluster %s, not to %s".formatted(cluster, after.group(1)));
    }
    return new LogPosition(Long.parseLong(after.group(2)), Long.parseLong(after.group(3)));
  }

  /// An audit record is itself a log entry, so one for each poll would keep a cluster writing.
  private synchronized boolean isFirstInHour(AuditedRequest request, Instant now) {
    Instant hour = now.truncatedTo(ChronoUnit.HOURS);
    if (!hour.equals(auditedHour) || audited.size() >= MAX_AUDITED_CALLERS) {
      audited.clear();
      auditedHour = hour;
    }
    return audited.add(request);
  }
}
