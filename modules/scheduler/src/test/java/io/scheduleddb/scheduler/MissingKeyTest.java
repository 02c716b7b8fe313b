package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.secret.SecretCipher;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A leader that lacks the key for the stored secrets.
class MissingKeyTest implements SecretCipher {
  private boolean hasKey = true;

  @TempDir Path directory;

  @Override
  public String seal(String name, String value) {
    return value;
  }

  @Override
  public String open(String name, String sealed) {
    return hasKey ? sealed : NONE.open(name, sealed);
  }

  @Override
  public boolean canOpen(String sealed) {
    return hasKey;
  }

  @Test
  void holdsOnlyTheCallsThatNeedASecretAndUsesUpNoAttempt() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.cipher = this;
      simulation.crash();
      simulation.advance(Duration.ofSeconds(1));
      simulation.askServices(services -> services.secrets().put("token", "value", Duration.ZERO));
      List<JobDraft> drafts =
          List.of(
              JobSamples.draft("plain", in(5)),
              JobSamples.draft("signed", in(5)).with(JobSchema.SIGNING_SECRET, "token"),
              JobSamples.draft("url", in(5))
                  .with(JobSchema.WEBHOOK_URL, "http://a.test/{secret:token}"));
      drafts.forEach(draft -> simulation.ask(jobs -> jobs.create(draft)));

      hasKey = false;
      simulation.advance(Duration.ofMinutes(10));
      assertEquals(List.of(in(5)), simulation.arrivals("plain"));
      assertEquals(1, simulation.deliveries().size());

      hasKey = true;
      simulation.advance(Duration.ofSeconds(6));
      for (String held : List.of("signed", "url")) {
        assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes(held));
        assertEquals(1, simulation.history(held).getFirst().attempts().size());
      }
    }
  }
}
