package io.scheduleddb.web.endpoint.execution;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.step.ChildResult;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.endpoint.job.DraftReview;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.http.RequestMemory;
import io.scheduleddb.web.job.ChildrenForm;
import io.scheduleddb.web.resource.StepWriter;
import java.util.List;
import java.util.SequencedMap;

/// The endpoints for the steps and children of resumable executions.
public final class StepEndpoints {
  private StepEndpoints() {}

  /// `GET /jobs/{id}/executions/{occurrence}/steps`.
  public static ApiResponse steps(ApiRequest exchange) {
    Services services = exchange.parts().services();
    ExecutionService.Snapshot execution =
        services
            .executions()
            .execution(
                exchange.id(),
                ExecutionEndpoints.scheduledTime(exchange),
                exchange.awaitConsistency());
    JsonBuffer out = new JsonBuffer().open('{');
    StepWriter.write(services.steps().steps(execution), out);
    return ApiResponse.ok(out.close('}'));
  }

  /// `POST /leases/{token}/children`. It also needs an API key, because a job can use secrets.
  public static ApiResponse createChildren(ApiRequest exchange) {
    ChildrenForm form = ChildrenForm.read(exchange.content().requiredText());
    DraftReview review = new DraftReview(exchange);
    try {
      SequencedMap<String, JobDraft> drafts =
          form.drafts(draft -> {
            JobDraft qualified = LocalNames.qualified(draft, exchange.namespace());
            review.check(qualified);
            return qualified;
          });
      Reply.ChildrenCreated reply =
          exchange
              .parts()
              .services()
              .steps()
              .createChildren(exchange.rawId(), exchange.namespace(), form.name(), drafts);
      return review.warned(created(List.copyOf(drafts.keySet()), reply));
    } catch (ProblemException refusal) {
      throw refusal.problem().errors().isEmpty()
          ? refusal
          : new ProblemException(refusal.problem().within("/jobs"));
    }
  }

  private static ApiResponse created(List<String> keys, Reply.ChildrenCreated reply) {
    JsonBuffer out = new JsonBuffer().open('{').name("jobs").open('[');
    for (int i = 0; i < keys.size(); i++) {
      out.open('{').name("key").text(keys.get(i)).name("id").text(reply.ids().get(i).name());
      out.name("created").bool(reply.created().contains(i)).close('}');
    }
    return ApiResponse.ok(out.close(']').name("total").number(reply.total()).close('}'));
  }

  /// `GET /leases/{token}/children`.
  public static ApiResponse children(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    String name = query.one("name");
    if (name == null) {
      throw QueryParameters.bad("name", "is missing; it must be the name of a group");
    }
    if (name.indexOf(0) >= 0) {
      throw QueryParameters.bad("name", "contains a NUL character");
    }
    String group = StepNames.of(name, query.count("use", 1, StepLimits.MAX_STEPS));
    int limit = query.count("limit", ListResponse.DEFAULT_LIMIT, ListResponse.MAX_LIMIT);
    exchange.memory().reserve(RequestMemory.READING);
    JobService.Page<ChildResult> page =
        exchange
            .parts()
            .services()
            .steps()
            .children(exchange.rawId(), group, Cursor.text(query), limit);
    JsonBuffer out = new JsonBuffer().open('{').name("children").open('[');
    page.items().forEach(child -> StepWriter.write(child, out));
    out.close(']');
    if (page.more()) {
      out.name("next_cursor").text(Cursor.of(page.items().getLast().cursor()));
    }
    return ApiResponse.ok(out.close('}'));
  }
}
