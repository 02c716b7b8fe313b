package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.ZoneData;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.service.InsightService;
import io.scheduleddb.api.service.ZoneImpact;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.json.LocalTimeWriter;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The endpoints that report and apply the effect of a time zone data update on jobs.
public final class ZoneEndpoints {
  private static final int DEFAULT_LIMIT = 100;
  private static final int MAX_LIMIT = 1_000;

  private ZoneEndpoints() {}

  public static ApiResponse look(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    InsightService insight = exchange.parts().services().insight();
    return respond(
        insight.zoneImpact(Cursor.number(query), limit(query), exchange.awaitConsistency()));
  }

  public static ApiResponse apply(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    InsightService insight = exchange.parts().services().insight();
    return respond(insight.applyZones(Cursor.number(query), limit(query)));
  }

  private static int limit(QueryParameters query) {
    return query.count("limit", DEFAULT_LIMIT, MAX_LIMIT);
  }

  private static ApiResponse respond(ZoneImpact impact) {
    JsonBuffer out = new JsonBuffer().open('{').name("zone_data").text(ZoneData.VERSION);
    out.name("jobs").open('[');
    impact.jobs().forEach(affected -> write(affected, out));
    out.close(']');
    if (impact.more()) {
      out.name("next_cursor").text(Cursor.of(impact.reached()));
    }
    return ApiResponse.ok(out.close('}'));
  }

  private static void write(ZoneImpact.Affected affected, JsonBuffer out) {
    Job job = affected.job();
    LocalNames.write("job_id", job.id().value(), out.open('{'))
        .name("status")
        .text(job.status().text());
    out.name("time_zone").text(String.valueOf(job.spec().schedule().zone()));
    out.name("zone_known").bool(affected.known());
    out.maybeText("reckoned_by", affected.data());
    LocalTimeWriter local = LocalTimeWriter.of(job.spec().schedule());
    due("next_due", job.nextDue(), local, out);
    due("due_here", affected.due(), local, out);
    if (affected.moved() != null) {
      out.name("rescheduled").bool(affected.moved());
    }
    out.close('}');
  }

  private static void due(
      String name, @Nullable Instant due, LocalTimeWriter local, JsonBuffer out) {
    if (due != null) {
      out.name(name);
      local.write(due, out);
    }
  }
}
