package io.scheduleddb.client;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The result of a bulk action on jobs or executions. */
public final class BulkResult extends ApiObject {
  private final String done;
  private final String refused;

  BulkResult(JsonObject json, String done, String refused) {
    super(json);
    this.done = done;
    this.refused = refused;
  }

  /** Returns the number of items that the action was applied to. */
  public int done() {
    return count(done);
  }

  /** Returns the number of items that the action could not be applied to. */
  public int refused() {
    return count(refused);
  }

  /**
   * Returns the number of cancelled jobs with an attempt that may have started, and can still
   * complete.
   */
  public int inFlight() {
    return Math.toIntExact(json().integer("in_flight").orElse(0L));
  }

  /** Returns the reasons for the first 20 rejected jobs, by job ID. */
  public Map<String, String> refusals() {
    Map<String, String> refusals = new LinkedHashMap<>();
    json()
        .objects("refusals")
        .forEach(each ->
            refusals.put(each.string("job_id").orElse(""), each.string("detail").orElse("")));
    return refusals;
  }

  /**
   * Returns a cursor if more items match than one request can process, and otherwise empty. To
   * continue, repeat the call with this value as the parameter {@code cursor}.
   */
  public Optional<String> nextCursor() {
    return json().string("next_cursor");
  }
}
