package io.scheduleddb.web.endpoint.execution;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.service.LeaseService;
import io.scheduleddb.web.access.Permission;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Endpoint;
import io.scheduleddb.web.http.ProblemWriter;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.resource.ReportForm;
import io.scheduleddb.web.resource.StepWriter;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The endpoints for the holder of a lease. The token is their only credential.
public final class LeaseReportEndpoints {

  private static final HeaderName DEFERRABLE = HeaderNames.create("Scheduled-Db-Deferrable");

  private LeaseReportEndpoints() {}

  /// Returns the endpoint `POST /leases/{token}/…` for one kind of report.
  public static Endpoint single(ReportForm.Kind kind) {
    String template = "/leases/{token}/" + Scalars.word(kind);
    return Endpoint.post(template, Set.of(), exchange -> report(exchange, kind))
        .needing(Permission.NONE)
        .that(Endpoint.Effect.KEEPS_WORK);
  }

  private static ApiResponse report(ApiRequest exchange, ReportForm.Kind kind) {
    ReportForm form = ReportForm.read(exchange.rawId(), kind, exchange.content().text());
    ReportResult result =
        exchange.parts().services().leases().report(List.of(form.report())).getFirst();
    Problem problem = problem(result);
    if (problem != null) {
      return ProblemWriter.respond(problem, exchange.path(), out -> write(result, out));
    }
    JsonBuffer out = new JsonBuffer().open('{');
    write(result, out);
    return ApiResponse.ok(out.close('}'));
  }

  /// `POST /leases/batch`.
  public static ApiResponse batch(ApiRequest exchange) {
    List<ReportForm> forms = ReportForm.readBatch(exchange.content().requiredText());
    List<LeaseReport> valid =
        forms.stream().filter(form -> form.problem() == null).map(ReportForm::report).toList();
    boolean isDeferrable = "true".equals(exchange.header(DEFERRABLE));
    LeaseService service = exchange.parts().services().leases();
    Iterator<ReportResult> results =
        (valid.isEmpty() ? List.<ReportResult>of() : service.report(valid, isDeferrable))
            .iterator();
    JsonBuffer out = new JsonBuffer().open('{').name("results").open('[');
    for (int i = 0; i < forms.size(); i++) {
      ReportForm form = forms.get(i);
      Problem invalid = form.problem();
      out.open('{').name("index").number(i);
      writeElement(invalid == null ? results.next() : new ReportResult.Rejected(invalid), out);
      out.close('}');
    }
    return ApiResponse.ok(out.close(']').close('}'));
  }

  private static void writeElement(ReportResult result, JsonBuffer out) {
    Problem problem = problem(result);
    out.name("status").number(problem == null ? 200 : problem.kind().status());
    if (problem == null) {
      write(result, out);
    } else {
      ProblemWriter.write(problem, out.name("problem"), more -> write(result, more));
    }
  }

  /// Returns why a report was rejected, or null if it was accepted.
  private static @Nullable Problem problem(ReportResult result) {
    return switch (result) {
      case ReportResult.Extended _,
          ReportResult.Accepted _,
          ReportResult.Truncated _,
          ReportResult.StepSaved _,
          ReportResult.WaitsBegun _ ->
          null;
      case ReportResult.UnknownToken _ -> ReportResult.UnknownToken.PROBLEM;
      case ReportResult.Rejected rejected -> rejected.problem();
      case ReportResult.Ended ended ->
          Problem.of(
              Problem.Kind.LEASE_ENDED,
              ended.outcome() == null
                  ? "the lease has ended, and the execution continues with another one"
                  : "the lease has ended, and the execution's outcome is "
                      + ended.outcome().text());
    };
  }

  /// Writes the fields of a result, which a rejected report has in its problem.
  private static void write(ReportResult result, JsonBuffer out) {
    switch (result) {
      case ReportResult.Extended extended -> {
        out.name("expires_at").instant(extended.expiresAt());
        if (extended.stop() != null) {
          out.name("stop").text(extended.stop().text());
        }
      }
      case ReportResult.Accepted accepted -> {
        write(accepted.outcome(), out.name("applied").bool(accepted.applied()));
        out.maybeInstant("next_attempt_at", accepted.nextAttemptAt());
      }
      case ReportResult.StepSaved saved -> {
        out.name("applied").bool(saved.applied()).name("order").number(saved.order());
        write(saved.lease(), out.name("result").raw(Objects.requireNonNull(saved.value())));
        StepWriter.writeChanges(saved.ended(), saved.isBudgetReset(), out);
      }
      case ReportResult.WaitsBegun begun -> {
        write(begun.lease(), out);
        StepWriter.writeChanges(begun.ended(), begun.isBudgetReset(), out);
        if (begun.checkAfter() != null) {
          out.name("check_after_ms").number(begun.checkAfter().toMillis());
        }
      }
      case ReportResult.Truncated(var accepted) ->
          write(accepted, out.name("result_truncated").bool(true));
      case ReportResult.Ended ended -> write(ended.outcome(), out);
      case ReportResult.UnknownToken _, ReportResult.Rejected _ -> {}
    }
  }

  private static void write(@Nullable Outcome outcome, JsonBuffer out) {
    if (outcome != null) {
      out.name("outcome").text(outcome.text());
    }
  }
}
