package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.ExecutionIds;
import io.scheduleddb.web.job.AttemptRequestWriter;
import io.scheduleddb.web.job.ExecutionWriter;
import io.scheduleddb.web.job.JobForm;

/// `POST /jobs/test`.
public final class TestCallEndpoints {
  private TestCallEndpoints() {}

  /// Responds with 200 whenever a call was attempted; `delivered` reports its result. The call
  /// carries the job's identity, so the caller must be allowed to store the job.
  public static ApiResponse test(ApiRequest exchange) {
    JobDraft draft = exchange.qualified(JobForm.readForTest(exchange.content().requiredText()));
    DraftReview review = new DraftReview(exchange);
    review.check(draft);
    JobService jobs = exchange.parts().scheduling();
    JobSpec spec = draft.id() == null ? jobs.preview(draft, 1).spec() : jobs.specForTest(draft);
    ExecutionService.TestCall test = exchange.parts().services().executions().test(spec);
    exchange.note(spec.id().value());
    JsonBuffer out =
        new JsonBuffer().open('{').name("delivered").bool(test.result().errorType() == null);
    ExecutionWriter.writeResult(test.result(), ExecutionIds.write(test.executionId(), out));
    AttemptRequestWriter.write(
        new ExecutionService.AttemptRequest(1, true, test.call(), false, true), out);
    return review.warned(ApiResponse.ok(out.close('}')));
  }
}
