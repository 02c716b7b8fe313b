package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the examples in `queue-cases.md`. Simulations begin at 12:00.
@Tag("extended")
class QueuesTableTest {
  private static final Path DOCUMENT = Path.of("src/test/resources/queue-cases.md");
  private static final Pattern JOB =
      Pattern.compile("(\\w+) ([0-9:]{8})(?: priority (\\d))?(?: key (\\w+))?");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneOffset.UTC);

  @TempDir Path directory;

  private static List<String[]> rows() throws IOException {
    return Files.readString(DOCUMENT)
        .split("\n## Examples\n", -1)[1]
        .split("\n## ", 2)[0]
        .lines()
        .filter(line -> line.startsWith("|"))
        .skip(2)
        .map(line -> line.substring(1).replace("`", "").split("\\|", -1))
        .toList();
  }

  private static @Nullable String found(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    return matcher.find() ? matcher.group(1) : null;
  }

  private static int number(String pattern, String text, int otherwise) {
    String found = found(pattern, text);
    return found == null ? otherwise : Integer.parseInt(found);
  }

  private static Queue queue(String json) {
    String per = found("\"per\":\"(\\w+)\"", json);
    int starts = number("\"starts\":(\\d+)", json, 0);
    Queue.Rate rate =
        per == null
            ? null
            : new Queue.Rate(starts, Duration.parse(per), number("\"burst\":(\\d+)", json, 0));
    Queue.Order order = new Queue.Order(json.contains("fair"), json.contains("strict_priority"));
    boolean perKey = json.contains("key_rate");
    return new Queue(
        "q",
        perKey ? null : rate,
        number("\"concurrency\":(\\d+)", json, 0),
        number("\"key_concurrency\":(\\d+)", json, order.fair() ? 0 : 1),
        false,
        null,
        null,
        JobNotifications.NONE,
        null,
        order,
        perKey ? rate : null,
        null,
        Queue.KeyBackoff.BY_LIMIT,
        KeyOverrides.NONE);
  }

  private static Command create(Matcher job) {
    LocalDate day = LocalDate.ofInstant(Simulation.START, ZoneOffset.UTC);
    Instant due = LocalTime.parse(job.group(2)).atDate(day).toInstant(ZoneOffset.UTC);
    int priority =
        job.group(3) == null ? QueuePlacement.USUAL_PRIORITY : Integer.parseInt(job.group(3));
    return JobSamples.in(
        new QueuePlacement("q", priority, job.group(4)), JobSamples.once(job.group(1), due));
  }

  @Test
  void jobsStartAsTheTableSays() throws IOException {
    List<String[]> rows = rows();
    assertEquals(11, rows.size());
    for (int i = 0; i < rows.size(); i++) {
      Path place = Files.createDirectory(directory.resolve("" + i));
      try (Simulation simulation = new Simulation(place, 1)) {
        simulation.receiver = _ -> new Response(200, Duration.ofSeconds(10));
        simulation.advance(Duration.ofSeconds(1));
        simulation.apply(new QueueCommand.PutQueue(queue(rows.get(i)[1]), false));
        Matcher job = JOB.matcher(rows.get(i)[2]);
        while (job.find()) {
          simulation.apply(create(job));
        }
        simulation.advance(Duration.ofMinutes(2));
        assertEquals(rows.get(i)[3].strip(), starts(simulation), rows.get(i)[0]);
      }
    }
  }

  private static String starts(Simulation simulation) {
    return simulation.deliveries().stream()
        .map(each -> each.job().value())
        .map(job -> job + " " + TIME.format(simulation.arrivals(job).getFirst()))
        .collect(Collectors.joining(", "));
  }
}
