package io.scheduleddb.scheduler.replay.state;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.api.store.TurnStore;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Queues, their tickets and the order in which the tickets wait.
final class QueueRows {
  private QueueRows() {}

  static void add(Set<String> names, Rows rows) {
    for (Queue queue : rows.reader().queues().queues("", Rows.ALL)) {
      rows.put("queue " + queue.name(), fields(queue));
    }
    QueueStore.Writer queues = rows.writer().queues();
    for (String name : names) {
      rows.put(
          "queue_state " + name,
          new Fields()
              .add("next_start_micros", queues.settings().nextStart(name))
              .add("held_until", queues.settings().heldUntil(name))
              .add("admitted", queues.count(name, QueueTicket.Stage.ADMITTED, Rows.ALL))
              .addAll(
                  "order", queues.first(name, QueueTicket.Stage.QUEUE, Rows.ALL), QueueRows::key));
      addTurns(name, rows);
    }
  }

  private static void addTurns(String queue, Rows rows) {
    TurnStore turns = rows.writer().queues().turns();
    TurnStore.QueueState state = turns.state(queue);
    rows.put(
        "turns " + queue,
        new Fields()
            .add("last", state.lastTurn())
            .add("limited_keys", state.limitedKeys())
            .add("resumed_key", state.resumedKey())
            .add(
                "reordered",
                state.reordered(),
                it -> text(it.stage()) + " " + Rows.key(it.job(), it.due())));
    for (TurnStore.KeyLimit limit : turns.keyLimits(queue, Rows.ALL)) {
      rows.put(
          "key_limit " + queue + " " + limit.key(),
          new Fields()
              .add("rate", limit.rate())
              .add("next_start_micros", limit.nextMicros())
              .add("held_until", limit.heldUntil())
              .add("check", limit.checkAt()));
    }
  }

  static Fields fields(Queue queue) {
    return new Fields()
        .add("name", queue.name())
        .add("rate", queue.rate(), QueueRows::text)
        .add("concurrency", queue.concurrency())
        .add("key_concurrency", queue.keyConcurrency())
        .add("signing_secret", queue.signingSecret())
        .add("on_failure", queue.notifications().onFailure(), NotificationRule::text)
        .add("on_success", queue.notifications().onSuccess(), NotificationRule::text)
        .add("oauth", queue.oauth(), OAuthClient::text)
        .add("fair", queue.order().fair())
        .add("strict_priority", queue.order().strictPriority())
        .add("key_rate", queue.keyRate(), QueueRows::text)
        .add("releases_keys", queue.keyBackoff() == Queue.KeyBackoff.RELEASE)
        .addAll(
            "key_overrides", List.copyOf(queue.keyOverrides().byKey().entrySet()), QueueRows::text)
        .add("keep_completed", queue.keepCompleted())
        .add("paused", queue.paused())
        .add("reason", queue.reason());
  }

  static Fields fields(QueueTicket ticket) {
    QueueTicket.Work work = ticket.work();
    return new Fields()
        .add("queue", ticket.placement().queue())
        .add("priority", ticket.placement().priority())
        .add("key", ticket.placement().key())
        .add("stage", text(ticket.stage()))
        .add("tried", ticket.tried())
        .add("handler", work, QueueTicket.Work::handler)
        .add("deadline", work == null ? null : work.deadline())
        .add("level", ticket.level())
        .add("turn", ticket.turn())
        .add("since", ticket.since())
        .add("asked", ticket.asked());
  }

  static String key(QueueTicket ticket) {
    return Rows.key(ticket.job(), ticket.due());
  }

  private static String text(Map.Entry<String, KeyOverrides.Limits> override) {
    Queue.Rate rate = override.getValue().rate();
    return override.getKey()
        + " "
        + override.getValue().concurrency()
        + (rate == null ? "" : " " + text(rate));
  }

  static String text(Queue.Rate rate) {
    return rate.starts()
        + "/"
        + rate.period().toMillis()
        + (rate.burst() == 0 ? "" : " burst " + rate.burst());
  }

  private static String text(QueueTicket.Stage stage) {
    return switch (stage) {
      case SUSPENDED -> "suspended";
      case AHEAD -> "upcoming";
      case KEY -> "awaits_key";
      case QUEUE -> "awaits_queue";
      case ADMITTED -> "admitted";
      case RETRY -> "retry";
      case READY -> "ready";
      case LEASED -> "leased";
      case TURN -> "turn";
      case LENDING -> "lending";
      case LENT -> "lent";
    };
  }
}
