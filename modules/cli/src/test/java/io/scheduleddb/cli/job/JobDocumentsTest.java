package io.scheduleddb.cli.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobDocumentsTest {
  @ParameterizedTest
  @CsvSource({
    "30 * * * *, twice, false",
    "30 * * * *, once, true",
    "30 2 * * *, once, false",
    "30 2 * * *, twice, true",
    "0 30 */2 * * ?, twice, false",
    "0 * 2 * * ?, twice, true",
  })
  void anEditKeepsOnlyADstRuleThatDiffersFromTheDefault(String cron, String rule, boolean isKept) {
    JsonObject job =
        JsonDocuments.JSON
            .createObjectBuilder()
            .add("cron_normalized", cron)
            .add("dst_overlap", rule)
            .build();
    assertEquals(isKept, JobDocuments.withoutDefaultDstOverlap(job).containsKey("dst_overlap"));
  }
}
