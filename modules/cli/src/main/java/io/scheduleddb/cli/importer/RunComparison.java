package io.scheduleddb.cli.importer;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.connection.ServerConnection;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Prints the next scheduled times of imported jobs, according to both the original scheduler and
/// the server.
final class RunComparison {
  private static final int SHOWN = 3;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("EEE uuuu-MM-dd HH:mm xxx", Locale.ENGLISH);

  private final ServerConnection server;
  private final Terminal terminal;
  private @Nullable String connectionError;

  RunComparison(ServerConnection server, Terminal terminal) {
    this.server = server;
    this.terminal = terminal;
  }

  void show(ImportedJob job) {
    terminal.say("%s: %s, %s %s".formatted(job.origin(), job.id(), job.expression(), job.zone()));
    try {
      ZoneId zone = ZoneId.of(job.zone());
      CrontabClock cron = CrontabClock.of(job.expression());
      List<ZonedDateTime> before =
          cron == null ? List.of() : cron.next(terminal.now(), zone, SHOWN);
      List<ZonedDateTime> after = after(job.job(), zone);
      for (int i = 0; i < Math.max(before.size(), after.size()); i++) {
        String now = text(after, i);
        String mark =
            after.isEmpty() || before.isEmpty() || text(before, i).equals(now) ? "" : " !";
        terminal.say("    %-27s %s%s".formatted(text(before, i), now, mark));
      }
    } catch (DateTimeException e) {
      terminal.say("    unknown time zone " + job.zone());
    } catch (RefusedException e) {
      terminal.say("    rejected by the server: " + e.detail());
    }
    job.notes().forEach(note -> terminal.say("    " + note));
  }

  private static String text(List<ZonedDateTime> times, int index) {
    return index < times.size() ? TIME.format(times.get(index)) : "-";
  }

  /// Returns the next times according to the server, or an empty list if it is unreachable.
  private List<ZonedDateTime> after(JsonObject job, ZoneId zone) {
    if (connectionError != null) {
      return List.of();
    }
    try {
      JsonObject request = JsonDocuments.without(job, List.of("signing_secret"));
      JsonObject response =
          server.send("POST", RequestUrl.of("jobs").with("dry_run", true), request).body();
      List<ZonedDateTime> next = new ArrayList<>();
      if (response.get("next") instanceof JsonArray times) {
        times.stream()
            .limit(SHOWN)
            .forEach(each -> next.add(Instant.parse(JsonFields.text(each)).atZone(zone)));
      }
      return next;
    } catch (CliException e) {
      connectionError = e.text();
      terminal.say("Showing only the original scheduler's times: " + connectionError);
      return List.of();
    }
  }
}
