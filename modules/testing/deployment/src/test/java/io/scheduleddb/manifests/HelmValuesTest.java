package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The chart's values that no overlay has, and its upgrades.
class HelmValuesTest {
  @TempDir Path folder;

  @Test
  void theChartAndTheExamplesUseTheTagThatTheBuildProduces() {
    String version = Shell.run(Kustomize.K8S, "sh", "../scripts/container", "version").strip();
    Stream.of(
            Helm.chart("backups.enabled=true"),
            Renderings.of("examples/kubernetes-workers"),
            Renderings.of("examples/kubernetes-relay"),
            Renderings.of("examples/kubernetes-job"))
        .flatMap(each -> each.workloads().stream())
        .map(each -> each.pod().text("containers.*.image"))
        .forEach(image -> assertTrue(image.endsWith(":" + version), image));
  }

  /// `helm upgrade --reuse-values` replaces the chart's defaults in the same way.
  @Test
  void theDefaultsOfTheReleasedChartRenderTheSameObjectsWithOneCpu() throws IOException {
    Path chart = Kustomize.copy(folder).resolve("helm/scheduled-db");
    Files.writeString(
        chart.resolve("values.yaml"),
        Files.readString(Path.of("src/test/released/values-1.5.yaml")));
    String values = "image.tag=mine,backups.enabled=true,backups.rcloneImage=mine";
    String oneCpu = ",resources.limits.cpu=1000m,autoscaling.cpuUtilization=250";
    assertEquals(Helm.chart(values + oneCpu), Helm.render(chart, values));
  }

  @Test
  void scalingKeepsThePodTemplate() {
    Rendering five = Helm.chart("replicas=5,autoscaling.enabled=false");
    assertEquals("5", five.settings().text("data.BOOTSTRAP_EXPECT"));
    assertEquals(
        Helm.chart().database().manifest().parts("spec.template"),
        five.database().manifest().parts("spec.template"));
  }

  @Test
  void enablingAutoscalingChangesAnImmutableObjectInAnEarlierSyncWave() {
    String name = "prod-scheduled-db-autoscaling-guard";
    Manifest guard = Helm.chart("autoscaling.enabled=false").get("ConfigMap", name);
    assertEquals("true", guard.text("immutable"));
    assertEquals("-1", guard.map("metadata.annotations").get("argocd.argoproj.io/sync-wave"));
    assertNotEquals(guard.map("data"), Helm.chart().get("ConfigMap", name).map("data"));
  }

  @Test
  void securityContextsAndLabelsApplyToAllPods() {
    Rendering chart =
        valid(
            "backups.enabled=true,podLabels.team=billing",
            "podSecurityContext.runAsUser=1000,podSecurityContext.runAsGroup=0",
            "securityContext.readOnlyRootFilesystem=false");
    assertEquals(2, chart.workloads().size());
    for (WorkloadManifest each : chart.workloads()) {
      assertEquals("billing", each.labels().get("team"));
      assertFalse(each.manifest().has("spec.selector.matchLabels.team"));
      assertEquals(1000, each.pod().number("securityContext.runAsUser"));
      assertEquals(0, each.pod().number("securityContext.runAsGroup"));
      assertEquals("true", each.pod().text("securityContext.runAsNonRoot"));
      assertEquals("false", each.pod().text("containers.*.securityContext.readOnlyRootFilesystem"));
    }
  }

  @Test
  void theRoleIsBoundToAnExistingAccountAndBackupsGetTheirOwn() {
    Rendering chart =
        Helm.chart(
            "serviceAccount.create=false,serviceAccount.name=ours,backups.enabled=true",
            "backups.serviceAccount.create=true,backups.serviceAccount.annotations.role=s3");
    assertEquals("ours", chart.database().pod().text("serviceAccountName"));
    assertEquals("ours", chart.get("RoleBinding", "prod-scheduled-db").text("subjects.*.name"));
    String account = chart.workloads().getFirst().pod().text("serviceAccountName");
    assertEquals(List.of(account), chart.all("ServiceAccount").map(Manifest::name).toList());
    assertEquals("s3", chart.get("ServiceAccount", account).text("metadata.annotations.role"));
  }

  @Test
  void placementVolumesAndTheServiceCanBeConfigured() {
    String required = "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution";
    Rendering chart =
        valid(
            required + "[0].topologyKey=rack",
            "extraVolumes[0].name=vault,extraVolumes[0].csi.driver=vault",
            "extraVolumeMounts[0].name=vault,extraVolumeMounts[0].mountPath=/vault",
            "service.type=LoadBalancer,service.annotations.scheme=internal");
    Manifest pod = chart.database().pod();
    assertEquals("rack", pod.text(required + ".*.topologyKey"));
    assertEquals(List.of("/data", "/vault"), pod.texts("containers.*.volumeMounts.*.mountPath"));
    Manifest service = chart.get("Service", "prod-scheduled-db-api");
    assertEquals("LoadBalancer", service.text("spec.type"));
    assertEquals("internal", service.text("metadata.annotations.scheme"));
  }

  @Test
  void aParentChartCanIncludeTwoClustersAndDisableOne() throws IOException {
    Files.move(Kustomize.copy(folder.resolve("k8s")).resolve("helm"), folder.resolve("charts"));
    Files.writeString(
        folder.resolve("Chart.yaml"),
        """
        apiVersion: v2
        name: shop
        version: 9.0.0
        dependencies:
          - {name: scheduled-db, version: "*", alias: a, condition: a.enabled}
          - {name: scheduled-db, version: "*", alias: b, condition: b.enabled}
        """);
    Rendering both = Helm.render(folder, "b.fullnameOverride=second,global.region=eu");
    assertEquals(2, both.workloads().size());
    assertEquals(List.of(), References.broken(both));
    assertEquals(Helm.chart(), Helm.render(folder, "a.enabled=true,b.enabled=false"));
    assertParentRejects("a.enabled=true", "its own fullnameOverride");
    assertParentRejects(
        "b.fullnameOverride=second,a.environment=eu,b.environment=eu", "its own environment");
  }

  private void assertParentRejects(String values, String expected) {
    String message =
        assertThrows(IllegalStateException.class, () -> Helm.render(folder, values)).getMessage();
    assertTrue(message.contains(expected), message);
  }

  @Test
  void overridingTheNameWithItselfChangesNothing() {
    assertEquals(Helm.chart(), Helm.chart("fullnameOverride=prod-scheduled-db"));
  }

  @Test
  void anotherEnvironmentChangesTheImmutableObject() {
    Manifest guard =
        Helm.chart("environment=eu").get("ConfigMap", "prod-scheduled-db-autoscaling-guard");
    assertEquals("eu", guard.text("data.environment"));
  }

  @Test
  void podAnnotationsReplaceTheDefaults() {
    String path = "podAnnotations.prometheus\\.io/path=/mine";
    for (WorkloadManifest each :
        valid("backups.enabled=true", path, "backups." + path).workloads()) {
      assertEquals(
          "/mine",
          each.manifest().map("spec.template.metadata.annotations").get("prometheus.io/path"));
    }
  }

  @Test
  void theGlobalRegistryAppliesToImagesThatNameNone() {
    String values = "global.imageRegistry=mirror.example.com,image.tag=mine,backups.enabled=true";
    Manifest backup = Helm.chart(values).workloads().getFirst().pod();
    assertEquals("mirror.example.com/scheduled-db:mine", backup.text("containers.*.image"));
    assertTrue(backup.text("initContainers.*.image").startsWith("mirror.example.com/rclone/"));
    Manifest node = Helm.chart(values, "image.repository=ours:5000/db").database().pod();
    assertEquals("ours:5000/db:mine", node.text("containers.*.image"));
  }

  private static Rendering valid(String... values) {
    Rendering chart = Helm.chart(values);
    chart.manifests().forEach(each -> assertEquals(List.of(), StrictModels.problems(each)));
    assertEquals(List.of(), References.broken(chart));
    return chart;
  }
}
