package io.scheduleddb.server.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Changes to a file whose jobs ended before the retention.
@Tag("extended")
class EndedDeclarationsTest {
  private Shop shop;
  private Campaign campaign;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    shop = new Shop(directory);
    // The shop's own jobs would only slow the test down.
    shop.cli(
        "jobs",
        "cancel",
        "backup",
        "invoices",
        "payouts",
        "statements",
        "publish",
        "export",
        "report",
        "import");
    campaign = new Campaign(shop, directory);
    shop.advance(Duration.ofDays(40));
  }

  @AfterEach
  void stop() {
    shop.close();
  }

  @Test
  void onlyAScheduleWithTimesLeftRunsAgain() throws IOException {
    assertEquals(List.of(), campaign.apply("--dry-run"));
    campaign.edit("0 (1[01]) ", "30 $1 ");
    campaign.edit("id: launch,", "id: launch, payload: 1,");
    assertEquals(
        List.of(
            "job/launch changed (completed)",
            "job/promo changed (completed)",
            "job/teaser changed (completed)"),
        campaign.apply());
    assertEquals(List.of(), campaign.apply());

    campaign.edit("03-05T", "04-14T");
    campaign.edit("03-06T", "04-15T");
    assertEquals(List.of("job/launch changed", "job/promo changed"), campaign.apply());
    shop.advance(Duration.ofDays(40));
    assertEquals(List.of(), campaign.apply());
    campaign.assertCalls("launch", "promo", "tally");
  }

  @Test
  void pruningRemovesAMarkerAndANewDependentSeesItsOutcome() throws IOException {
    campaign.apply("--set", "spring");
    campaign.edit("thanks", "survey");
    assertEquals(
        List.of("job/survey created", "job/thanks deleted"),
        campaign.apply("--set", "spring", "--prune"));
    shop.advance(Duration.ofDays(1));
    campaign.assertCalls("survey");
  }

  @Test
  void entriesWithoutAMarkerAreStoredAsEnded() {
    shop.cli("jobs", "delete", "thanks", "tally", "launch", "promo");
    assertEquals(
        List.of(
            "job/launch created (cancelled)",
            "job/promo created (completed)",
            "job/tally created",
            "job/thanks created (cancelled)"),
        campaign.apply());
    shop.advance(Duration.ofDays(2));
    assertEquals(List.of(), campaign.apply());
    campaign.assertCalls();
  }

  @Test
  void aPostponedJobDoesNotRunAgainAtItsOriginalTime() throws IOException {
    campaign.edit("03-05T", "04-14T");
    campaign.apply();
    shop.cli("jobs", "move", "launch", "--by", "1d");
    shop.advance(Duration.ofDays(3));
    assertEquals(List.of("job/launch changed (completed)"), campaign.apply());
    shop.advance(Duration.ofDays(1));
    campaign.assertCalls("launch");
  }
}
