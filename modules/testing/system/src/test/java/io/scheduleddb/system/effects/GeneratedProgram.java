package io.scheduleddb.system.effects;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// Generates a program that combines ordinary operations on five webhook jobs, over some weeks.
final class GeneratedProgram {
  private static final int OPERATIONS = 40;
  private static final int JOBS = 5;
  private static final String RETRY =
      "\"retry\":{\"max_attempts\":3,\"initial_backoff\":\"50m\",\"max_backoff\":\"2h\",\"jitter\":\"none\"}";

  private final Random random;
  private final List<String> lines = new ArrayList<>();

  private GeneratedProgram(long seed) {
    // The first values of adjacent seeds are nearly equal.
    random = new Random(new Random(seed).nextLong());
  }

  static Program of(int seed) {
    GeneratedProgram program = new GeneratedProgram(seed);
    program.lines.addAll(List.of("respond /down 500", "respond /flaky 503 200"));
    for (int job = 0; job < JOBS; job++) {
      program.add("PUT /jobs/j" + job + " " + program.job("", job));
    }
    for (int i = 0; i < OPERATIONS; i++) {
      program.add(program.operation());
    }
    for (int job = 0; job < JOBS; job++) {
      program.lines.add("GET /jobs/j" + job);
    }
    return new Program("generated-%02d".formatted(seed), program.lines);
  }

  /// Adds a step. Time passes after it, so that no two executions of a job share a second.
  private void add(String line) {
    lines.add(line);
    lines.add("advance 7s");
  }

  private String operation() {
    int number = random.nextInt(JOBS);
    String job = "/jobs/j" + number;
    return switch (random.nextInt(16)) {
      case 0, 1 -> "PUT " + job + " " + job("", number);
      case 2 -> "POST /jobs " + job("\"id\":\"j" + number + "\",", number);
      case 3 -> "PATCH " + job + " " + pick("{\"payload\":9}", "{\"labels\":{\"team\":\"a\"}}");
      case 4, 5, 6 -> "POST " + job + pick("/pause", "/resume", "/trigger", "/retry") + " {}";
      case 7 -> pick("POST " + job + "/cancel {}", "DELETE " + job);
      case 8, 9 -> "GET " + job + pick("", "/status", "/executions?limit=3", "/next?count=2");
      case 10 -> "POST /jobs/bulk?label=team:a {\"action\":\"" + pick("pause", "resume") + "\"}";
      case 11 -> "POST /queues/q/" + pick("pause", "resume", "resume") + " {}";
      case 12 -> "outage " + pick("2h", "2d");
      default -> "advance " + pick("5m", "3h", "20h", "3d", "8d");
    };
  }

  /// Returns a job's JSON. Each job has its own minute and alarm, so that none races with another.
  private String job(String id, int number) {
    int minute = 1 + 11 * number;
    String schedule =
        pick(
            "\"delay\":\"" + (1 + random.nextInt(30)) + "h\"",
            "\"interval\":\"" + (20 + random.nextInt(30)) + "h\"",
            "\"cron_expression\":\"%d %d * * *\",\"time_zone\":\"Europe/Berlin\""
                .formatted(minute, random.nextInt(24)),
            "\"fixed_delay\":\"31h\"",
            "\"manual\":true",
            "\"after\":[\"j%d\"],\"after_outcome\":\"%s\""
                .formatted(
                    random.nextInt(Math.max(1, number)), pick("completed", "any", "failed")));
    String option =
        pick(
            "\"queue\":\"q\"",
            "\"on_failure\":\"${receiver}/alarms-" + number + "\"",
            "\"on_success\":\"${receiver}/done-" + number + "\"",
            "\"labels\":{\"team\":\"a\"}",
            "\"payload\":" + random.nextInt(3));
    String url = "${receiver}" + pick("/up", "/up", "/flaky", "/down");
    return "{%s%s,\"webhook_url\":\"%s\",%s,%s}".formatted(id, schedule, url, RETRY, option);
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
