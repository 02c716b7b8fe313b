package io.scheduleddb.client;

/** The result of cancelling a job. No call of the job starts afterward. */
public final class Cancellation extends ApiObject {
  Cancellation(JsonObject json) {
    super(json);
  }

  /** Returns whether a call was already in flight. If so, its outcome will still be recorded. */
  public boolean isInFlight() {
    return requiredString("status").equals("in_flight");
  }
}
