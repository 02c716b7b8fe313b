package io.scheduleddb.manifests;

import static io.scheduleddb.manifests.Helm.chart;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The Helm chart renders the same objects as the overlays with two CPUs. They mount files
/// differently, which [FileSettingsTest] covers.
class HelmChartTest {
  private static final String PRODUCTION = "environment=production";
  private static final String HARDENED =
      "apiKeys=true,secretName=scheduled-db-secrets,networkPolicy=true,backups.enabled=true,"
          + "certificatesSecretName=scheduled-db-certificates,ingress.host=";

  /// The labels and annotations that only Helm or only kustomize needs.
  private static final Set<String> TOOL_SPECIFIC =
      Set.of(
          "app.kubernetes.io/managed-by",
          "scheduled-db/autoscaled",
          "scheduled-db/cpu-limit",
          "scheduled-db/settings-hash");

  /// The lists whose order has no effect. `References` checks the order of variables.
  private static final Set<String> UNORDERED =
      Set.of("env", "volumes", "volumeMounts", "paths", "ports");

  @BeforeEach
  void requireHelm() {
    Helm.require();
  }

  @Test
  void theDefaultsMatchTheMinimalOverlay() {
    assertEquivalent(Renderings.of("minimal+two-cpus+gitops"), chart(PRODUCTION));
  }

  @Test
  void theSecurityOptionsMatchTheHardenedOverlay() {
    Rendering overlay = Renderings.of("hardened+two-cpus+!files+no-monitoring+gitops");
    String host = overlay.get("Ingress", "prod-scheduled-db").text("spec.rules.*.host");
    assertEquivalent(overlay, chart(PRODUCTION, HARDENED + host));
  }

  @Test
  void theSecureValuesMatchTheSecureOverlay() {
    Rendering overlay = Renderings.of("secure+!files+no-monitoring+gitops");
    JsonObject metadata = overlay.database().manifest().parts("metadata").getFirst().json();
    metadata.getAsJsonObject("annotations").remove("scheduled-db/generate-secrets");
    String values = "--set=secretName=scheduled-db-secrets," + PRODUCTION;
    assertEquivalent(
        overlay, Rendering.of(Helm.template(Helm.CHART, "--values=values-secure.yaml", values)));
  }

  @Test
  void theProductionValuesMatchTheRecommendedComponents() {
    Rendering overlay = Renderings.of(Renderings.RECOMMENDED + "+!files+no-monitoring");
    JsonObject metadata = overlay.database().manifest().parts("metadata").getFirst().json();
    metadata.getAsJsonObject("annotations").remove("scheduled-db/generate-secrets");
    String values =
        "--set=secretName=scheduled-db-secrets,backups.secretName=scheduled-db-backups,"
            + "alertmanager.secretName=scheduled-db-alerts,autoscaling.enabled=false,"
            + PRODUCTION;
    assertEquivalent(
        overlay, Rendering.of(Helm.template(Helm.CHART, "--values=values-secure.yaml", values)));
  }

  @Test
  void backupsToS3MatchTheComponent() {
    Rendering overlay = Renderings.of("hardened+two-cpus+!files+backups-s3+no-monitoring+gitops");
    String host = overlay.get("Ingress", "prod-scheduled-db").text("spec.rules.*.host");
    assertEquivalent(
        overlay, chart(PRODUCTION, "backups.secretName=scheduled-db-backups," + HARDENED + host));
  }

  @Test
  void continuousBackupsMatchTheComponent() {
    assertEquivalent(
        Renderings.of("hardened+two-cpus+!files+!tls+backups-archive+no-monitoring+gitops"),
        chart(PRODUCTION, "backups.archiveDays=7", HARDENED));
  }

  @Test
  void theRouteAndTheAssignedUidMatchTheComponents() {
    assertEquivalent(
        Renderings.of("hardened+two-cpus+!files+!tls+http-route+no-monitoring+assigned-uid+gitops"),
        chart(
            PRODUCTION,
            "assignedUid=true",
            "httpRoute.parentRefs[0].name=gateway,httpRoute.parentRefs[0].sectionName=https",
            "httpRoute.hostnames[0]=scheduled-db.example.com",
            HARDENED));
  }

  @Test
  void aRouteInTheMinimalOverlayMatchesTheChart() {
    assertEquivalent(
        Renderings.of("minimal+two-cpus+http-route+gitops"),
        chart(
            PRODUCTION,
            "httpRoute.parentRefs[0].name=gateway,httpRoute.parentRefs[0].sectionName=https",
            "httpRoute.hostnames[0]=scheduled-db.example.com"));
  }

  @Test
  void requiredClientCertificatesMatchTheComponent() {
    assertEquivalent(
        Renderings.of("hardened+two-cpus+!files+!tls+client-certificates+no-monitoring+gitops"),
        chart(PRODUCTION, "env[0].name=TLS_CLIENT_AUTH,env[0].value=required", HARDENED));
  }

  @Test
  void maintenanceMatchesTheComponentAndStopsTheAutoscaler() {
    Rendering chart = chart(PRODUCTION, "maintenance=true");
    Manifest autoscaler = chart.get("HorizontalPodAutoscaler", "prod-scheduled-db-hpa");
    for (String direction : List.of("scaleUp", "scaleDown")) {
      JsonObject rules = autoscaler.parts("spec.behavior." + direction).getFirst().json();
      assertEquals("Disabled", rules.remove("selectPolicy").getAsString());
    }
    assertEquivalent(Renderings.of("minimal+two-cpus+gitops+maintenance"), chart);
  }

  @Test
  void aChangedSettingRestartsThePods() {
    Rendering changed = chart("settings.MAX_JOBS=1000000,autoscaling.enabled=false");
    assertEquals("1000000", changed.settings().text("data.MAX_JOBS"));
    assertEquals(3, changed.database().manifest().number("spec.replicas"));
    assertEquals(List.of(), References.broken(changed));
    String annotations = "spec.template.metadata.annotations";
    Map<String, String> before = chart("replicas=3").database().manifest().map(annotations);
    assertTrue(!before.equals(changed.database().manifest().map(annotations)), before::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "apiKeys=true, secretName must name a Secret",
    "'files.ROLE_FILE.key=a,files.ROLE_FILE.secretName=b', ROLES_FILE",
    "'files.TLS_CERT_FILE.key=a,files.TLS_CERT_FILE.secretName=b', use certificatesSecretName",
    "files.ROLES_FILE.key=a, exactly one of secretName and configMapName",
    "'files.ROLES_FILE.key=a,files.ROLES_FILE.secretName=b,settings.ROLES_FILE=c', must not be in",
    "podLabels.app=other, podLabels.app",
    "serviceAccount.create=false, serviceAccount.name",
    "'backups.enabled=true,backups.serviceAccount.annotations.a=b', create must be true",
    "httpRoute.hostnames[0]=jobs.example.org, must name a Gateway",
    "settings.AUTH=true, 'off, optional, required'",
    "settings.TLS_CLIENT_AUTH=required, certificatesSecretName must name",
    "'serviceMonitor.enabled=true,settings.METRICS_AUTH=required', endpoint.authorization",
    "'serviceMonitor.enabled=true,settings.TLS_CLIENT_AUTH=required,certificatesSecretName=a', keySecret",
    "image.repository=registry/jobs:2, the invalid image registry/jobs:2:",
    "image.tag=sha256:0123, TAG@sha256:DIGEST",
    "replica=3, replica",
    "backups.keep=0, keep",
    "settings.HTTP_PORT=80, settings.HTTP_PORT",
    "autoscaling.maxReplicas=2, must not exceed autoscaling.maxReplicas",
  })
  void invalidValuesAreRejected(String values, String expected) {
    String message = assertThrows(IllegalStateException.class, () -> chart(values)).getMessage();
    assertTrue(message.substring(message.indexOf(" ended with ")).contains(expected), message);
  }

  private static void assertEquivalent(Rendering overlay, Rendering chart) {
    chart.manifests().forEach(each -> assertEquals(List.of(), StrictModels.problems(each)));
    assertEquals(References.broken(overlay), References.broken(chart));
    assertEquals(overlay.cpuTargetMillis(), chart.cpuTargetMillis());
    Map<String, JsonElement> expected = normalized(overlay);
    Map<String, JsonElement> actual = normalized(chart);
    actual.remove("ConfigMap prod-scheduled-db-autoscaling-guard");
    assertEquals(expected.keySet(), actual.keySet());
    expected.forEach((name, object) -> assertEquals(object, actual.get(name), name));
  }

  /// Returns the objects by kind and name, without the hashes in the names of ConfigMaps.
  private static Map<String, JsonElement> normalized(Rendering rendering) {
    Map<String, JsonElement> objects = new TreeMap<>();
    for (Manifest each : rendering.manifests()) {
      String text = each.json().toString();
      for (Manifest map : rendering.all("ConfigMap").toList()) {
        text = text.replace(map.name(), map.name().replaceAll("-[a-z0-9]{10}$", ""));
      }
      JsonObject object = JsonParser.parseString(text).getAsJsonObject();
      normalize(object);
      if (each.kind().equals("HorizontalPodAutoscaler")) {
        // The chart's target is relative to the request, and the component's is absolute.
        new Manifest(object)
            .parts("spec.metrics.*.resource")
            .forEach(metric -> metric.json().remove("target"));
      }
      objects.put(new Manifest(object).toString(), object);
    }
    return objects;
  }

  private static void normalize(JsonElement element) {
    if (element instanceof JsonArray array) {
      array.forEach(HelmChartTest::normalize);
    } else if (element instanceof JsonObject object) {
      object.keySet().removeAll(TOOL_SPECIFIC);
      for (String key : new ArrayList<>(object.keySet())) {
        JsonElement value = object.get(key);
        normalize(value);
        if (key.equals("annotations") && value.getAsJsonObject().isEmpty()) {
          object.remove(key);
        } else if (UNORDERED.contains(key)) {
          value.getAsJsonArray().asList().sort(Comparator.comparing(HelmChartTest::sortKey));
        }
      }
    }
  }

  private static String sortKey(JsonElement element) {
    Manifest item = new Manifest(element.getAsJsonObject());
    return item.maybe("name").or(() -> item.maybe("path")).orElseGet(() -> item.text("port"));
  }
}
