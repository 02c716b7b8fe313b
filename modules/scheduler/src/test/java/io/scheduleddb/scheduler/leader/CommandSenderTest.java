package io.scheduleddb.scheduler.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommandSenderTest {
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
  private static final Command CHECK = new HistoryCommand.CheckContent();

  private final List<Command> sent = new ArrayList<>();
  private final CommandSender commandSender =
      new CommandSender(new Log(), new Inbox(), new Log()::submit);

  @BeforeEach
  void rejectFirstCommand() {
    commandSender.unsent(CHECK, 0, NOW);
  }

  @Test
  void retriesAfterADelay() {
    Instant at = NOW.plusMillis(100);
    assertEquals(at, commandSender.sendAgain(NOW));
    assertEquals(at, commandSender.sendAgain(at.minusMillis(1)));
    assertEquals(List.of(), sent);
    assertEquals(null, commandSender.sendAgain(at));
    assertEquals(List.of(CHECK), sent);
  }

  @Test
  void doesNotWaitUntilAClockThatWentBackCatchesUp() {
    assertEquals(null, commandSender.sendAgain(NOW.minusSeconds(3_600)));
    assertEquals(List.of(CHECK), sent);
  }

  @Test
  void notificationsWaitOnlyForThoseThatAreInFlightOrUnsent() {
    var place = new Notification.Place("http://a", true, 1, 1, NOW);
    Command send = new NotificationCommand.SendNotifications(place, place, List.of(), false);
    for (int i = 0; i < 255; i++) {
      commandSender.send(send);
      commandSender.send(CHECK);
    }
    assertTrue(commandSender.hasRoomForNotifications());
    commandSender.unsent(send, 0, NOW);
    assertFalse(commandSender.hasRoomForNotifications());
  }

  /// Accepts commands and never replies.
  private final class Log implements Replicator {
    @Override
    public CompletableFuture<Reply> submit(Command command) {
      sent.add(command);
      return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Long> readable(Consistency consistency) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> reached(long index, Duration timeout) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean mayDeliver() {
      return true;
    }

    @Override
    public ClusterView view() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }
}
