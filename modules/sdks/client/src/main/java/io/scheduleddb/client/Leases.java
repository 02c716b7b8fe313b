package io.scheduleddb.client;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists open leases, and reports on a lease from any process that has its token. {@link Worker} and
 * {@link CallbackRunner} send these reports automatically.
 *
 * <p>The parameter {@code lease} is a token or the value of a call's {@code Scheduled-Lease}
 * header. A report throws an {@link ApiException} with status 409 if the lease has ended, and with
 * status 404 if the token is invalid or the job was deleted.
 */
public final class Leases {
  private final Requests requests;
  private final Requests clusterWide;

  Leases(Requests requests, Requests clusterWide) {
    this.requests = requests;
    this.clusterWide = clusterWide;
  }

  /** Lists all open leases. The stream fetches pages lazily. */
  public Stream<Lease> list(RequestOption... options) {
    return list(request -> {}, options);
  }

  /** Lists the open leases of a queue. */
  public Stream<Lease> listByQueue(String queue, RequestOption... options) {
    return list(request -> request.parameter("queue", queue), options);
  }

  /** Lists the open leases of a job. */
  public Stream<Lease> listByJob(String jobId, RequestOption... options) {
    return list(request -> request.parameter("job", jobId), options);
  }

  private Stream<Lease> list(RequestOption filter, RequestOption[] options) {
    return Page.stream(cursor ->
        Requests.await(
            requests.page(
                ApiRequest.get("/leases").with(filter).with(options),
                cursor,
                "leases",
                Lease::new)));
  }

  /**
   * Extends a lease. An argument that is null leaves the stored value unchanged.
   *
   * @param progress a fraction from 0 to 1
   * @param checkpoint the value that the next attempt receives, at most 4,096 bytes as JSON
   * @return the reason to stop the work, or empty to continue
   */
  public Optional<StopReason> heartbeat(
      String lease,
      @Nullable Double progress,
      @Nullable String message,
      @Nullable Object checkpoint) {
    return send(LeaseReport.heartbeat(CallbackCall.token(lease))
            .with("progress", progress)
            .with("message", message)
            .with("checkpoint", Payloads.encode(checkpoint, requests.codec())))
        .string("stop")
        .map(word -> word.equals("replaced") ? StopReason.REPLACED : StopReason.CANCELLED);
  }

  /**
   * Completes the execution. Repeating the report changes nothing.
   *
   * @param result the result that the history and dependent jobs get, or null
   */
  public void complete(String lease, @Nullable Object result) {
    JsonObject response =
        send(
            LeaseReport.complete(CallbackCall.token(lease))
                .with(
                    "result",
                    LeaseReport.shortenedResult(Payloads.encode(result, requests.codec()))));
    if (Results.isTruncated(response)) {
      BackgroundLog.warnCaller("The result of a lease was too large and has been truncated");
    }
  }

  /**
   * Fails the attempt. Repeating the report changes nothing.
   *
   * @param error the cause; a {@link JobFailedException} controls the retry
   */
  public void fail(String lease, Throwable error) {
    LeaseReport report =
        new AttemptDetails().addTo(LeaseReport.fail(CallbackCall.token(lease), error), error);
    try {
      send(report);
    } catch (ApiException e) {
      if (e.status() != 400 || !report.dropDetails()) {
        throw e;
      }
      send(report);
    }
  }

  private JsonObject send(LeaseReport report) {
    return Requests.await(
        clusterWide.send(LeaseReport.request(List.of(report)), ReportSender::onlyResult));
  }
}
