package io.scheduleddb.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An option for a single request.
 *
 * <pre>{@code
 * client.jobs().cancel("reminder-42", RequestOption.reason("paid"));
 * }</pre>
 *
 * <p>An option modifies the request before it is sent, so a lambda can use any setter of {@link
 * ApiRequest}.
 */
@FunctionalInterface
public interface RequestOption {
  /** Applies this option to a request. */
  void apply(ApiRequest request);

  /**
   * Makes the change conditional. If the job no longer has this revision, the server rejects the
   * request with status 412.
   *
   * @param revision the {@link Job#revision()} that you read
   */
  static RequestOption ifRevision(long revision) {
    return request -> request.header("If-Match", "\"" + revision + "\"");
  }

  /**
   * Sets your own idempotency key, such as an order number. By default, the client generates a key
   * that covers only its own retries. With your own key, a program can also repeat the request
   * safely after a restart.
   */
  static RequestOption idempotencyKey(String key) {
    return request -> request.idempotencyKey(key);
  }

  /** Sets the total time limit for all attempts on all nodes. */
  static RequestOption timeLimit(Duration limit) {
    return request -> request.timeLimit(limit);
  }

  /**
   * Attributes the request to a span other than the calling thread's.
   *
   * @param span a W3C {@code traceparent}. With null or an invalid one, the request has no trace
   */
  static RequestOption traceparent(@Nullable String span) {
    return request -> request.traceparent(span);
  }

  /** Sets the reason for the action, which is stored with the job or execution. */
  static RequestOption reason(String text) {
    return request -> request.field("reason", text);
  }

  /**
   * Lets the node serve a read without contacting the leader. This is faster, and works during a
   * network partition. The result may lack recent changes by other clients, but it includes
   * everything that this client has written or read.
   */
  static RequestOption localRead() {
    return request -> request.parameter("consistency", "local");
  }

  /**
   * Gives an event an ID of 1 to 128 characters. Such events queue up under their name, and sending
   * one again has no effect.
   */
  static RequestOption eventId(String id) {
    return request -> request.field("id", id);
  }

  /** Makes a redelivery continue from the last checkpoint instead of starting over. */
  static RequestOption resumeFromCheckpoint() {
    return request -> request.field("resume", true);
  }

  /** Makes the redelivery of one execution also repeat the jobs that depend on it. */
  static RequestOption includeDependents() {
    return request -> request.field("include_dependents", true);
  }

  /** Makes {@link Executions#get} include the stack trace, log and result of this attempt. */
  static RequestOption attempt(int number) {
    return request -> request.parameter("attempt", number);
  }

  /** Makes a redelivery discard the stored steps, so that all of them run again. */
  static RequestOption restart() {
    return request -> request.field("restart", true);
  }

  /**
   * Makes a redelivery repeat the unsuccessful children of the last groups, and resume the parent
   * after them.
   */
  static RequestOption failedChildren() {
    return request -> request.field("failed_children", true);
  }
}
