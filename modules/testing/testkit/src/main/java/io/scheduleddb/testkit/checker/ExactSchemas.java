package io.scheduleddb.testkit.checker;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Derives strict JSON Schemas from the OpenAPI file. The file itself uses only plain types, so
/// that client generators understand it, and states further constraints in prose or in `x-`
/// extensions.
final class ExactSchemas {
  private ExactSchemas() {}

  /// Returns the file with closed schemas: objects allow only their listed fields, and strings with
  /// `x-extensible-enum` allow only the listed values.
  static JsonNode ofResponses(JsonNode file) {
    Set<String> parts = new HashSet<>();
    file.findValues("allOf").forEach(all -> parts.addAll(all.findValuesAsString("$ref")));
    // A schema that lists no fields, such as that of a payload, allows any.
    parts.removeIf(part -> !file.at(part.substring(1)).has("properties"));
    JsonNode exact = file.deepCopy();
    close("", exact, parts);
    return exact;
  }

  /// Returns the schemas for requests, in which an instant can also be a number and fields accept
  /// the additional types in `x-also-accepts`.
  static JsonNode ofRequests(JsonNode responses) {
    JsonNode exact = responses.deepCopy();
    for (JsonNode parent : exact.findParents("format")) {
      if (parent instanceof ObjectNode schema
          && schema.path("format").asString("").equals("date-time")) {
        schema.putArray("type").add("string").add("number");
      }
    }
    for (JsonNode parent : exact.findParents("x-also-accepts")) {
      if (parent instanceof ObjectNode schema) {
        JsonNode further = schema.remove("x-also-accepts");
        JsonNode plain = schema.deepCopy();
        schema.removeAll();
        schema.putArray("anyOf").add(plain).add(further);
      }
    }
    return exact;
  }

  /// Makes the schemas under `node` reject unlisted fields and values. Skips the schemas in
  /// `parts`, because other schemas extend them with more fields.
  private static void close(String at, JsonNode node, Set<String> parts) {
    boolean extended = parts.contains("#" + at) || at.contains("/allOf/");
    if (node instanceof ObjectNode schema && !extended && !at.endsWith("/properties")) {
      boolean part = parts.contains(schema.path("$ref").asString(""));
      if (part || schema.has("properties") || combinesFields(schema.path("allOf"), parts)) {
        // Clients must tolerate future fields, but this server must send only the listed ones.
        schema.remove("additionalProperties");
        schema.put("unevaluatedProperties", false);
      }
      if (schema.has("x-extensible-enum")) {
        schema.set("enum", schema.remove("x-extensible-enum"));
      }
    }
    for (Map.Entry<String, JsonNode> member : node.properties()) {
      close(at + "/" + escaped(member.getKey()), member.getValue(), parts);
    }
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      close(at + "/" + i, node.get(i), parts);
    }
  }

  private static boolean combinesFields(JsonNode allOf, Set<String> parts) {
    return allOf.findValue("properties") != null
        || allOf.findValuesAsString("$ref").stream().anyMatch(parts::contains);
  }

  /// Returns `body` without its null fields, which are equivalent to omitted ones.
  static JsonNode withoutNulls(JsonNode body) {
    if (body instanceof ObjectNode object) {
      ObjectNode rest = JsonNodeFactory.instance.objectNode();
      for (Map.Entry<String, JsonNode> field : object.properties()) {
        if (!field.getValue().isNull()) {
          rest.set(field.getKey(), withoutNulls(field.getValue()));
        }
      }
      return rest;
    }
    if (!body.isArray()) {
      return body;
    }
    List<JsonNode> elements = new ArrayList<>();
    body.forEach(element -> elements.add(withoutNulls(element)));
    return JsonNodeFactory.instance.arrayNode().addAll(elements);
  }

  /// Escapes a name for use in a JSON Pointer.
  static String escaped(String name) {
    return name.replace("~", "~0").replace("/", "~1");
  }
}
