package io.scheduleddb.web.endpoint.execution;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.service.StepService;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.json.CompactJson;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.resource.WaitForm;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The endpoints that send an event to an execution.
public final class EventEndpoints {
  private static final ObjectReader<Form> READER =
      new ObjectReader<>(
          Map.of(
              "name", field(WaitForm::readName, (form, v) -> form.name = v),
              "value", field(CompactJson::copy, (form, v) -> form.value = v),
              "id", field(WaitForm::readName, (form, v) -> form.id = v)),
          Set.of());

  private static final class Form {
    @Nullable String name;
    @Nullable String id;
    String value = "null";
  }

  private EventEndpoints() {}

  /// `POST /jobs/{id}/executions/{occurrence}/events`.
  public static ApiResponse sendToExecution(ApiRequest exchange) {
    return send(exchange, ExecutionEndpoints.scheduledTime(exchange));
  }

  /// `POST /jobs/{id}/events`.
  public static ApiResponse sendToJob(ApiRequest exchange) {
    return send(exchange, null);
  }

  private static ApiResponse send(ApiRequest exchange, @Nullable Instant due) {
    Form form = new Form();
    FieldErrors errors = new FieldErrors();
    READER.readBody(exchange.content().requiredText(), form, errors);
    errors.require("name", form.name);
    errors.refuse();
    StepService.Event event =
        exchange
            .parts()
            .services()
            .steps()
            .sendEvent(
                exchange.id(),
                due,
                Objects.requireNonNull(form.name),
                form.value,
                form.id,
                Precondition.none());
    JsonBuffer out = new JsonBuffer().open('{').name("applied").bool(event.applied());
    // Another sender's value is part of the history, which not every key may read.
    if (event.value() != null
        && (exchange.rights().mayRead() || event.value().equals(form.value))) {
      out.name("value").raw(event.value());
    }
    return ApiResponse.ok(out.close('}')).warning(event.warnings());
  }
}
