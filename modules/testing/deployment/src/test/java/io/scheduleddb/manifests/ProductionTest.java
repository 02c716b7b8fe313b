package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The installation of `k8s/production.md`, and its equivalent with the chart.
class ProductionTest {
  private static final Readme README = Readme.read();

  @TempDir private Path folder;

  @Test
  void thePageHasAtMostEightCommandsAnd1200Words() {
    long commands =
        README
            .shell("cluster")
            .filter(block -> block.page().equals("production.md"))
            .flatMap(block -> block.text().lines())
            .filter(line -> !line.endsWith("\\"))
            .count();
    assertTrue(commands > 0 && commands <= 8, commands + " commands");
    String page = Objects.requireNonNull(README.pages().get("production.md"));
    long words = Pattern.compile("\\S+").matcher(page).results().count();
    assertTrue(words <= 1200, words + " words");
  }

  @Test
  void tlsKeepsTheArchiveAndTheBucket() {
    Rendering rendering = Renderings.of(Renderings.RECOMMENDED + "+tls+certificates");
    Manifest backup =
        new WorkloadManifest(rendering.get("Deployment", "prod-scheduled-db-backup")).pod();
    assertTrue(backup.texts("containers.*.env.*.name").contains("BACKUP_ARCHIVE_DAYS"));
    assertTrue(backup.texts("containers.*.env.*.value").contains("https"));
    assertEquals("scheduled-db-backups", backup.text("containers.*.envFrom.*.secretRef.name"));
    assertEquals("5m", rendering.settings().text("data.BACKUP_MAX_AGE"));
  }

  @Test
  void fixedReplicasCannotFollowGitOps() {
    var failure =
        assertThrows(
            IllegalStateException.class, () -> Renderings.of("secure+gitops+fixed-replicas"));
    assertTrue(failure.getMessage().contains("nonexistent key: replicas"), failure.getMessage());
  }

  @Test
  void theBackupPodsResourcesAreMergedWithTheDefaults() {
    Manifest container =
        Helm.chart(
                "backups.enabled=true,backups.archiveDays=7",
                "backups.resources.requests.ephemeral-storage=9Gi")
            .workloads()
            .getFirst()
            .containers()
            .getFirst();
    assertEquals("9Gi", container.text("resources.requests.ephemeral-storage"));
    assertEquals("192Mi", container.text("resources.requests.memory"));
  }

  @Test
  void theCommandsInTheChartsNotesSupplyWhatIsMissing() throws IOException {
    Path chart = Kustomize.copy(folder).resolve("helm/scheduled-db");
    // `helm template` doesn't print the notes.
    Files.writeString(
        chart.resolve("templates/missing.yaml"),
        """
        kind: Notes
        apiVersion: v1
        metadata: {name: missing}
        text: {{ include "scheduled-db.missing" . | quote }}
        """);
    String values = "backups.enabled=true";
    String notes = Helm.render(chart, values).get("Notes", "missing").text("text");
    assertEquals(
        List.of("a bucket", "a receiver for alerts", "the key for secrets"),
        matches("Missing: ([^.]+)", notes));
    String advised = String.join(",", matches("--set (\\S+)", notes));
    assertEquals("", Helm.render(chart, values, advised).get("Notes", "missing").text("text"));
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1)).toList();
  }
}
