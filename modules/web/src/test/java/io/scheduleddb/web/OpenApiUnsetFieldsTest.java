package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.web.endpoint.OpenApiEndpoint;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/// The Java clients of openapi-generator send fields that the program never set: a list as `[]`, a
/// map as `{}`, and an untyped value as `null`. If the server distinguishes that from an omitted
/// field, the description must prevent it: with `x-nullable` for a list or map, and with `allOf`
/// for an untyped value. `scripts/generated-clients` tests the effect.
final class OpenApiUnsetFieldsTest {
  /// The optional fields for which the server treats the generator's initial value as omitted.
  private static final String HARMLESS =
      """
      CalendarRequest.dates CalendarRequest.hours CalendarRequest.periods CalendarRequest.rules
      CalendarRequest.weekdays CalendarRequest.yearly ExclusionRule.except
      Exclusions.dates Exclusions.hours Exclusions.periods Exclusions.rules Exclusions.weekdays
      Exclusions.yearly JobRequest.exclude_calendars JobRequest.labels JobRequest.webhook_headers
      KeyRequest.labels KeyRequest.namespaces KeyRequest.queues KeyRequest.scopes
      NoticeRule.headers NotificationTestRequest.headers SimulationRequest.outages
      CompleteRequest.result FailRequest.checkpoint FailRequest.result HeartbeatRequest.checkpoint
      LeaseReport.checkpoint LeaseReport.result ReleaseRequest.checkpoint\
      """;

  private final Map<?, ?> file =
      new Yaml(new SafeConstructor(new LoaderOptions())).load(OpenApiEndpoint.text());
  private final Set<String> visited = new TreeSet<>();
  private final Set<String> alwaysSent = new TreeSet<>();

  @Test
  void generatedClientsSendAnUnsetFieldOnlyIfItHasNoEffect() {
    for (Object path : child(file, "paths").values()) {
      for (Object operation : ((Map<?, ?>) path).values()) {
        if (operation instanceof Map<?, ?> map) {
          visit("an inline request body", child(map, "requestBody"));
        }
      }
    }
    assertEquals(new TreeSet<>(List.of(HARMLESS.split("\\s+"))), alwaysSent);
  }

  /// Collects the fields of `node` and of all schemas that it refers to.
  private void visit(String schema, Object node) {
    if (node instanceof List<?> list) {
      list.forEach(each -> visit(schema, each));
    } else if (node instanceof Map<?, ?> map) {
      if (map.get("$ref") instanceof String reference && visited.add(reference)) {
        String[] path = reference.split("/", -1);
        visit(path[3], child(child(child(file, path[1]), path[2]), path[3]));
      }
      List<?> required = map.get("required") instanceof List<?> names ? names : List.of();
      for (Map.Entry<?, ?> field : child(map, "properties").entrySet()) {
        if (!required.contains(field.getKey()) && hasInitialValue((Map<?, ?>) field.getValue())) {
          alwaysSent.add(schema + "." + field.getKey());
        }
      }
      map.values().stream().filter(Objects::nonNull).forEach(each -> visit(schema, each));
    }
  }

  private static boolean hasInitialValue(Map<?, ?> field) {
    Object type = field.get("type");
    if (type == null) {
      return !field.containsKey("$ref") && !field.containsKey("allOf");
    }
    boolean collection =
        type.equals("array") || (type.equals("object") && !field.containsKey("properties"));
    return collection && !field.containsKey("x-nullable");
  }

  private static Map<?, ?> child(Map<?, ?> parent, String name) {
    return parent.get(name) instanceof Map<?, ?> map ? map : Map.of();
  }
}
