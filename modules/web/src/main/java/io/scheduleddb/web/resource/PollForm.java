package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.LeaseTokenMask;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.Scalars;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The parsed body of `POST /queues/{name}/leases`.
public final class PollForm {
  /// Stays below 15 seconds, a common response timeout of proxies.
  private static final Duration DEFAULT_WAIT = Duration.ofSeconds(10);

  /// Below the 60 seconds after which many proxies close a silent connection.
  private static final Duration MAX_WAIT = Duration.ofSeconds(50);

  private static final int MAX_NAME_LENGTH = 128;

  private static final ObjectReader<PollForm> READER =
      new ObjectReader<>(
          Map.of(
              "worker",
              field(
                  in -> LeaseTokenMask.mask(Scalars.text(in, MAX_NAME_LENGTH)),
                  (form, v) -> form.worker = v.isEmpty() ? null : v),
              "handlers",
              PollForm::readHandlers,
              "max",
              field(
                  in -> (int) Scalars.integer(in, 1, LeaseRequest.MAX_LEASES),
                  (form, v) -> form.max = v),
              "wait",
              field(
                  in -> Scalars.duration(in, Duration.ZERO, MAX_WAIT), (form, v) -> form.wait = v),
              "resumable",
              field(Scalars::bool, (form, v) -> form.isResumable = v),
              "request_id",
              field(in -> Scalars.word(in, MAX_NAME_LENGTH), (form, v) -> form.requestId = v)),
          Set.of());

  private @Nullable String worker;
  private @Nullable List<String> handlers;
  private int max = 1;
  private boolean isResumable;
  private Duration wait = DEFAULT_WAIT;
  private @Nullable String requestId;

  private PollForm() {}

  public static PollForm read(String body) {
    PollForm form = new PollForm();
    FieldErrors errors = new FieldErrors();
    READER.readBody(body, form, errors);
    errors.require("handlers", form.handlers);
    errors.refuse();
    return form;
  }

  private static void readHandlers(JsonInput in, PollForm form) {
    // An invalid value must not also be reported as missing.
    form.handlers = List.of();
    form.handlers = Scalars.list(in, LeaseRequest.MAX_HANDLERS, Scalars::jobName);
    if (form.handlers.isEmpty()) {
      throw new InvalidFieldException("must name at least one handler");
    }
  }

  /// @param queue the qualified name of the queue
  public LeaseRequest request(String queue) {
    List<String> names = Objects.requireNonNull(handlers);
    return new LeaseRequest(
        queue, isResumable ? ResumableHandlers.offered(names) : names, worker, max, requestId);
  }

  /// Returns how long to wait for work.
  public Duration maxWait() {
    return wait;
  }
}
