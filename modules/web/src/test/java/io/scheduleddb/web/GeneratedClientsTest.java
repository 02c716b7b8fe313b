package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.web.endpoint.OpenApiEndpoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/// Checks that the OpenAPI file avoids constructs that break client generators.
/// `scripts/generated-clients` generates and runs real clients; this test takes only milliseconds.
@Tag("extended")
class GeneratedClientsTest {
  private static final Map<?, ?> FILE =
      new Yaml(new SafeConstructor(new LoaderOptions())).load(OpenApiEndpoint.text());

  private static final String COMPONENTS = "/components/schemas/";

  /// The keywords whose value is a nested schema.
  private static final Set<String> NESTED = Set.of("items", "additionalProperties");

  /// The keywords that OpenAPI 3.0, OpenAPI 3.1 and all generators support.
  private static final Set<String> PLAIN =
      Set.of(
          "type",
          "format",
          "description",
          "properties",
          "required",
          "items",
          "additionalProperties",
          "allOf",
          "enum",
          "default",
          "example",
          "pattern",
          "minLength",
          "maxLength",
          "minimum",
          "maximum",
          "minItems",
          "maxItems",
          "maxProperties",
          "x-extensible-enum",
          "x-nullable",
          "x-also-accepts");

  /// Limits that a later release may raise.
  private static final Set<String> LIMITS =
      Set.of("pattern", "minLength", "maxLength", "minimum", "maximum", "maxItems", "enum");

  /// The optional request fields for which the server treats an empty value or null as omitted.
  private static final String HARMLESS_IF_UNSET =
      """
      CalendarRequest.dates CalendarRequest.hours CalendarRequest.periods CalendarRequest.rules
      CalendarRequest.weekdays CalendarRequest.yearly EventRequest.value ExclusionRule.except
      Exclusions.dates Exclusions.hours Exclusions.periods Exclusions.rules Exclusions.weekdays
      Exclusions.yearly JobRequest.exclude_calendars JobRequest.labels JobRequest.webhook_headers
      KeyRequest.labels KeyRequest.namespaces KeyRequest.queues KeyRequest.scopes
      NoticeRule.headers NotificationTestRequest.headers SimulationRequest.outages
      QueueRequest.key_overrides
      CompleteRequest.result FailRequest.checkpoint FailRequest.result HeartbeatRequest.checkpoint
      LeaseReport.checkpoint LeaseReport.result ReleaseRequest.checkpoint
      StepRequest.result SuspendRequest.checkpoint\
      """;

  /// All schemas, each with its location in the file. The elements of a list share one location.
  private static final List<Map.Entry<String, Map<?, ?>>> SCHEMAS = new ArrayList<>();

  static {
    find("", FILE);
  }

  private static void find(String at, Object node) {
    if (node instanceof Map<?, ?> fields) {
      fields.forEach((name, value) -> {
        String place = at + "/" + name;
        if (name.equals("schema") || at.equals("/components/schemas")) {
          add(place, (Map<?, ?>) value);
        } else {
          find(place, value);
        }
      });
    } else if (node instanceof List<?> elements) {
      elements.forEach(each -> find(at + "/-", each));
    }
  }

  private static void add(String at, Map<?, ?> schema) {
    SCHEMAS.add(Map.entry(at, schema));
    schema.forEach((key, value) -> {
      if (key.equals("properties")) {
        ((Map<?, ?>) value).forEach((name, each) -> add(at + "/" + name, (Map<?, ?>) each));
      } else if (NESTED.contains(key) && value instanceof Map<?, ?> nested) {
        add(at + "/" + key, nested);
      } else if (key.equals("allOf")) {
        ((List<?>) value).forEach(part -> add(at + "/allOf", (Map<?, ?>) part));
      }
    });
  }

  private static void refuse(BiPredicate<String, Map<?, ?>> rule) {
    assertEquals(
        List.of(),
        SCHEMAS.stream().filter(each -> rule.test(each.getKey(), each.getValue())).toList());
  }

  /// The Java generator produces classes that don't compile for `oneOf`, `anyOf` and multiple
  /// types. A reference must have no siblings, because OpenAPI 3.0 ignores them.
  @Test
  void typesArePlain() {
    refuse((_, schema) ->
        schema.containsKey("$ref")
            ? schema.size() > 1
            : !PLAIN.containsAll(schema.keySet()) || schema.get("type") instanceof List<?>);
  }

  /// Otherwise, generators invent names such as `InlineObject1`.
  @Test
  void everyObjectHasAName() {
    refuse((at, schema) ->
        schema.containsKey("properties")
            && !at.replaceFirst("/allOf$", "").matches(COMPONENTS + "\\w+"));
  }

  /// Generated clients always send defaults, even if another field forbids them, so the server
  /// would reject every job.
  @Test
  void requestsHaveNoDefaults() {
    refuse((at, schema) -> at.startsWith(COMPONENTS) && schema.containsKey("default"));
  }

  /// The Java generator maps an integer without a format to 32 bits and rejects larger values.
  @Test
  void integersHaveAFormat() {
    refuse((_, schema) -> "integer".equals(schema.get("type")) && !schema.containsKey("format"));
  }

  /// Generated clients reject a response with a value outside an `enum` or a limit. By default, the
  /// Java client also rejects unknown fields unless the schema allows them.
  @Test
  void responsesAreExtensible() {
    Set<String> responses = referencedBy("responses");
    refuse((at, schema) -> {
      boolean closed =
          schema.containsKey("properties")
              && !Boolean.TRUE.equals(schema.get("additionalProperties"));
      boolean limited = schema.keySet().stream().anyMatch(LIMITS::contains);
      return responses.contains(component(at)) && (closed || limited);
    });
  }

  /// The Java clients send fields that the program never set: a list as `[]`, a map as `{}`, and an
  /// untyped value as `null`. If the server distinguishes that from an omitted field, the file must
  /// prevent it: with `x-nullable` for a list or map, and with `allOf` for an untyped value.
  @Test
  void unsetFieldsAreSentOnlyIfTheyHaveNoEffect() {
    Set<String> requests = referencedBy("requestBody");
    Set<String> alwaysSent = new TreeSet<>();
    for (Map.Entry<String, Map<?, ?>> each : SCHEMAS) {
      String component = component(each.getKey());
      Map<?, ?> schema = each.getValue();
      if (requests.contains(component) && schema.get("properties") instanceof Map<?, ?> fields) {
        List<?> required = schema.get("required") instanceof List<?> names ? names : List.of();
        fields.forEach((name, field) -> {
          if (!required.contains(name) && hasInitialValue((Map<?, ?>) field)) {
            alwaysSent.add(component.substring(COMPONENTS.length()) + "." + name);
          }
        });
      }
    }
    assertEquals(new TreeSet<>(List.of(HARMLESS_IF_UNSET.split("\\s+"))), alwaysSent);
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

  /// Generated clients omit `x-extensible-enum` but keep descriptions.
  @Test
  void descriptionsHaveTheKnownValues() {
    refuse((_, schema) ->
        schema.get("x-extensible-enum") instanceof List<?> values
            && !values.stream()
                .allMatch(
                    each -> String.valueOf(schema.get("description")).contains("`" + each + "`")));
  }

  /// Spring clients set the key only for the first security scheme.
  @Test
  void thereIsOneWayToSignIn() {
    Map<?, ?> components = (Map<?, ?>) FILE.get("components");
    assertEquals(Set.of("apiKey"), ((Map<?, ?>) components.get("securitySchemes")).keySet());
  }

  /// Returns the location of the named schema that contains `at`.
  private static String component(String at) {
    return at.replaceFirst("(" + COMPONENTS + "\\w+).*", "$1");
  }

  /// Returns the locations of all schemas that `part` of any operation refers to.
  private static Set<String> referencedBy(String part) {
    Deque<Object> left = new ArrayDeque<>();
    ((Map<?, ?>) FILE.get("paths"))
        .values()
        .forEach(path ->
            ((Map<?, ?>) path)
                .values()
                .forEach(operation -> {
                  if (operation instanceof Map<?, ?> fields && fields.containsKey(part)) {
                    left.add(fields.get(part));
                  }
                }));
    Set<String> found = new HashSet<>();
    while (!left.isEmpty()) {
      Object node = left.remove();
      if (node instanceof Map<?, ?> fields) {
        fields.values().stream().filter(Objects::nonNull).forEach(left::add);
        if (fields.get("$ref") instanceof String reference && found.add(reference.substring(1))) {
          left.add(at(reference));
        }
      } else if (node instanceof List<?> elements) {
        left.addAll(elements);
      }
    }
    return found;
  }

  private static Object at(String reference) {
    Object node = FILE;
    for (String name : reference.substring(2).split("/")) {
      node = ((Map<?, ?>) node).get(name);
    }
    return node;
  }
}
