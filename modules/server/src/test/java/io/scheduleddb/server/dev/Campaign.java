package io.scheduleddb.server.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A file of a [Shop] whose jobs end in the first week, and that is still applied months later.
final class Campaign {
  private static final String DECLARATIONS =
      """
      jobs:
        - {id: launch, timestamp: "2030-03-05T09:00:00Z", webhook_url: URL/launch}
        - {id: thanks, after: [launch], webhook_url: URL/thanks}
        - {id: promo, cron_expression: 0 10 * * *, last_date: "2030-03-06T00:00:00Z", webhook_url: URL/promo}
        - {id: tally, after: [promo], webhook_url: URL/tally}
        - {id: teaser, cron_expression: 0 11 * * *, max_occurrences: 1, webhook_url: URL/teaser}
        - {id: stopped, cron_expression: 0 9 * * *, webhook_url: URL/stopped}
      """;

  private final Shop shop;
  private final Path file;

  Campaign(Shop shop, Path directory) throws IOException {
    this.shop = shop;
    file =
        Files.writeString(
            directory.resolve("campaign.yaml"),
            DECLARATIONS.replace("URL", shop.url + "/campaign"));
    apply();
    shop.cli("jobs", "cancel", "stopped");
  }

  /// Applies the file, and returns a line for each job that changed.
  List<String> apply(String... options) {
    return shop.cli(
            Stream.concat(Stream.of("apply", "-f", file.toString()), Stream.of(options))
                .toArray(String[]::new))
        .lines()
        .filter(line -> line.startsWith("job/") && !line.contains(" unchanged"))
        .sorted()
        .toList();
  }

  void edit(String regex, String replacement) throws IOException {
    Files.writeString(file, Files.readString(file).replaceAll(regex, replacement));
  }

  /// Asserts that only the calls of the first week were made, and then `later`.
  void assertCalls(String... later) {
    assertEquals(
        Stream.concat(Stream.of("launch", "thanks", "promo", "tally", "teaser"), Stream.of(later))
            .map("/campaign/"::concat)
            .toList(),
        shop.paths.stream().filter(path -> path.startsWith("/campaign/")).toList());
  }
}
