package io.scheduleddb.scheduler.replay.state;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Reply;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Writes replies as canonical text. It omits the wording of problems, which may change.
public final class ReplyText {
  private ReplyText() {}

  public static String of(Reply reply) {
    return switch (reply) {
      case Reply.Stored it ->
          text(
              "stored",
              JobRows.fields(it.job())
                  .add("new", it.created())
                  .add("duplicate", it.match() == Reply.Match.UNIQUE_KEY));
      case Reply.StoredAll it -> list("stored_all", it.jobs(), ReplyText::of);
      case Reply.Cancelled it ->
          text("cancelled", JobRows.fields(it.job()).add("in_flight", it.inFlight()));
      case Reply.ChildrenCreated it ->
          list("children " + it.created() + " of " + it.total(), it.ids(), JobId::value);
      case Reply.EventSent it -> text("event", new Fields().add("applied", it.applied()));
      case Reply.Deleted _ -> "deleted";
      case Reply.Changed it -> text("changed", JobRows.fields(it.job()));
      case Reply.Placed it ->
          text(
              "placed",
              JobRows.fields(it.job()).add("due", it.due()).add("origin", it.origin().text()));
      case Reply.ExecutionsAdded it -> text("opened", new Fields().add("count", it.count()));
      case Reply.CalendarStored it ->
          text("calendar", ClusterRows.fields(it.calendar()).add("new", it.created()));
      case Reply.QueueSet it ->
          text("queue", QueueRows.fields(it.queue()).add("new", it.created()));
      case Reply.NamespaceStored it ->
          text("namespace", NamespaceRows.fields(it.namespace()).add("new", it.created()));
      case Reply.KeyStored it -> text("api_key", NamespaceRows.fields(it.key()));
      case Reply.SecretStored it ->
          text("secret", NamespaceRows.fields(it.secret()).add("new", it.created()));
      case Reply.LeasesTaken it ->
          list("leases", it.leases(), taken -> LeaseRows.fields(taken.lease()).text());
      case Reply.LeasesReported it ->
          list("reported", it.results(), result -> LeaseRows.fields(result).text());
      case Reply.NamespaceDeleted it -> it.complete() ? "deleted" : "deleting";
      case Reply.Rescheduled it -> it.moved() ? "moved" : "done";
      case Reply.Purged it -> text("purged", new Fields().add("count", it.count()));
      case Reply.Done _ -> "done";
      case Reply.Stale _ -> "stale";
      case Reply.Refused it -> text("refused", fields(it.problem()));
    };
  }

  private static Fields fields(Problem problem) {
    return new Fields()
        .add("problem", problem.kind().slug())
        .add("retry_after", problem.retryAfter())
        .addAll("fields", problem.errors(), Problem.FieldError::pointer);
  }

  private static String text(String kind, Fields fields) {
    return kind + "\t" + fields.text();
  }

  private static <T> String list(String kind, List<T> items, Function<T, String> toText) {
    return items.stream().map(toText).collect(Collectors.joining("\t", kind + "\t", ""));
  }
}
