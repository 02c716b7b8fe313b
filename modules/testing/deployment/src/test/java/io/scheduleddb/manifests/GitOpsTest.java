package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The manifests can be applied repeatedly, and over an installation of release 1.0.
class GitOpsTest {
  /// Kubernetes rejects a change to these fields. The values are those of release 1.0.
  @ParameterizedTest
  @CsvSource({
    "dev, dev",
    "staging, staging",
    "production, production",
    "hardened, production",
    "minimal, production"
  })
  void immutableFieldsKeepTheirReleasedValues(String overlay, String environment) {
    Rendering rendering = Renderings.of(overlay);
    for (WorkloadManifest each : rendering.workloads()) {
      String app = each.manifest().name().replaceFirst("^[a-z]+-", "");
      assertEquals(
          Map.of("app", app, "environment", environment),
          each.manifest().map("spec.selector.matchLabels"));
    }
    Manifest set = rendering.database().manifest();
    assertEquals(set.name(), set.text("spec.serviceName"));
    assertEquals(
        List.of(
            JsonParser.parseString(
                """
                {"metadata": {"name": "data", "labels": {"environment": "%s"}},
                 "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
                """
                    .formatted(environment))),
        set.all("spec.volumeClaimTemplates.*").toList());
  }

  @Test
  void aChangedSettingRestartsThePods() {
    Rendering changed = Renderings.of("hardened+api-keys-transition");
    Map<String, String> settings = changed.settings().map("data");
    assertEquals("optional", settings.get("AUTH"));
    assertEquals("none", settings.get("CLUSTER_TOKEN_ALSO"));
    assertEquals("warn", settings.get("LOG_LEVEL"));
    assertNotEquals(Renderings.of("hardened").database().pod(), changed.database().pod());
  }

  @Test
  void theComponentLeavesTheReplicasToTheAutoscaler() {
    assertFalse(Renderings.of("minimal+gitops").database().manifest().has("spec.replicas"));
    assertThrows(IllegalStateException.class, () -> Renderings.of("production+gitops"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"dev", "staging", "production", "secure", "hardened", "minimal"})
  void everyObjectHasTheStandardLabels(String overlay) {
    Set<String> standard =
        Set.of("app.kubernetes.io/name", "app.kubernetes.io/instance", "app.kubernetes.io/part-of");
    Rendering rendering = Renderings.of(overlay);
    for (Manifest each : rendering.manifests()) {
      assertTrue(each.map("metadata.labels").keySet().containsAll(standard), each.toString());
    }
    for (WorkloadManifest each : rendering.workloads()) {
      assertTrue(each.labels().keySet().containsAll(standard), each.toString());
    }
  }

  @ParameterizedTest
  @CsvSource({"dev, dev", "staging, staging", "production, production", "hardened, production"})
  void prometheusScrapesOnlyItsOwnEnvironment(String overlay, String environment) {
    String config =
        Renderings.of(overlay)
            .all("ConfigMap")
            .flatMap(each -> each.map("data").entrySet().stream())
            .filter(each -> each.getKey().equals("prometheus.yml"))
            .findFirst()
            .orElseThrow()
            .getValue();
    String rule =
        "(?s).*pod_label_environment]\\s+regex: \"" + environment + "\"\\s+action: keep.*";
    assertTrue(config.matches(rule), config);
  }
}
