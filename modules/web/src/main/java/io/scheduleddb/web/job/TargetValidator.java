package io.scheduleddb.web.job;

import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.web.json.FieldErrors;
import java.util.List;

/// Checks that the fields of a request describe one kind of [Target], and adds an error for each
/// field that would have no effect.
record TargetValidator(JobValues values, FieldErrors errors) {
  /// The fields that a job with a handler can't have.
  static final List<JobField<?>> CALL_FIELDS =
      List.of(
          JobSchema.WEBHOOK_URL,
          JobSchema.WEBHOOK_METHOD,
          JobSchema.WEBHOOK_HEADERS,
          JobSchema.WEBHOOK_BODY,
          JobSchema.PAYLOAD_BASE64,
          JobSchema.SIGNING_SECRET,
          JobSchema.OIDC_AUDIENCE,
          JobSchema.OAUTH2,
          JobSchema.TIMEOUT,
          JobSchema.COMPLETION);

  /// The fields that only a job with a handler or a callback can have.
  static final List<JobField<?>> LEASE_FIELDS =
      List.of(JobSchema.WORK_TIMEOUT, JobSchema.HEARTBEAT_TIMEOUT);

  /// @param hasZeroTimeout whether the request has `timeout: PT0S`, which isn't among the values
  void run(boolean hasZeroTimeout) {
    if (isGiven(JobSchema.HANDLER)) {
      checkWorker();
      return;
    }
    if (hasZeroTimeout) {
      errors.add("/timeout", "must be between 1ms and 1h, not PT0S");
    }
    if (values.get(JobSchema.WORKER_ABSENCE) == Policies.WorkerAbsence.MISFIRE) {
      errors.add("/worker_absence", "misfire requires handler");
    }
    if (isSet(JobSchema.HOLD_KEY)) {
      errors.add("/hold_key", "requires handler, because only a worker's execution can wait");
    }
    checkCall();
    checkLease();
    checkBinaryPayload();
    checkOAuth();
  }

  private boolean isSet(JobField<?> field) {
    return values.get(field) != null;
  }

  /// Returns whether the request has the field, even with an invalid value.
  private boolean isGiven(JobField<?> field) {
    return isSet(field) || errors.hasError(field.name());
  }

  private void checkWorker() {
    if (!isGiven(JobSchema.QUEUE)) {
      errors.add("/queue", "is required with handler, because workers fetch jobs from a queue");
    }
    for (JobField<?> field : CALL_FIELDS) {
      if (isSet(field) && !List.of().equals(values.get(field))) {
        String advice = field == JobSchema.TIMEOUT ? "; use work_timeout" : "";
        errors.add(
            "/" + field.name(),
            "can't be combined with handler, because the job makes no call" + advice);
      }
    }
  }

  private void checkLease() {
    if (values.get(JobSchema.COMPLETION) == Target.Completion.CALLBACK
        || errors.hasError("completion")) {
      return;
    }
    for (JobField<?> field : LEASE_FIELDS) {
      if (isSet(field)) {
        errors.add("/" + field.name(), "requires handler or completion: callback");
      }
    }
  }

  private void checkOAuth() {
    if (!isSet(JobSchema.OAUTH2)) {
      return;
    }
    if (isSet(JobSchema.OIDC_AUDIENCE)) {
      errors.add("/oauth2", "can't be combined with oidc_audience; set only one of them");
    } else if (OAuthClient.hasAuthorization(values.get(JobSchema.WEBHOOK_HEADERS, List.of()))) {
      errors.add("/oauth2", "can't be combined with an Authorization header in webhook_headers");
    }
  }

  private void checkBinaryPayload() {
    if (!isSet(JobSchema.PAYLOAD_BASE64)) {
      return;
    }
    // Generated clients send `payload: null` for a payload that isn't set.
    if (!values.get(JobSchema.PAYLOAD, JobPatch.JSON_NULL).equals(JobPatch.JSON_NULL)) {
      errors.add("/payload_base64", "can't be combined with payload; set only one of them");
    }
    if (values.get(JobSchema.WEBHOOK_BODY) == Target.Body.ENVELOPE) {
      errors.add(
          "/webhook_body", "must be raw or omitted, because payload_base64 is the whole body");
    }
  }

  /// A job without a URL makes no calls. Other call settings would then have no effect, so the URL
  /// was most likely forgotten.
  private void checkCall() {
    if (isGiven(JobSchema.WEBHOOK_URL)) {
      return;
    }
    if (isSet(JobSchema.QUEUE)) {
      errors.add("/webhook_url", "is required for a job in a queue, unless it has a handler");
    } else if (values.get(JobSchema.COMPLETION) == Target.Completion.CALLBACK) {
      errors.add("/webhook_url", "is required with completion: callback");
    } else if (isSet(JobSchema.OAUTH2)) {
      errors.add("/webhook_url", "is required with oauth2");
    } else if (isSet(JobSchema.PAYLOAD_BASE64)) {
      errors.add("/webhook_url", "is required with payload_base64");
    } else if (isSet(JobSchema.WEBHOOK_METHOD)
        || isSet(JobSchema.WEBHOOK_BODY)
        || !values.get(JobSchema.WEBHOOK_HEADERS, List.of()).isEmpty()) {
      errors.add(
          "/webhook_url", "is required with webhook_method, webhook_headers or webhook_body");
    }
  }
}
