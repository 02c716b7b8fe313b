package io.scheduleddb.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/// Renders the OpenAPI file as Markdown: an index, the operations by tag, and the schemas.
final class ApiReferenceGenerator {
  static final Path PAGE = Path.of("../../docs/reference/api.md");

  private static final Path OPENAPI = Path.of("src/main/resources/META-INF/openapi.yaml");
  private static final String INTRODUCTION =
      """
      # API reference

      <!-- Generated from openapi.yaml by scripts/generate. Do not edit. -->

      For examples, see the [API guide](../guides/api.md). Every node serves this reference as `/openapi.yaml`. To use a namespace
      other than `default`, prefix a path with `/namespaces/{namespace}`. Errors are [problem details](#problem).

      """;

  private record Operation(String title, Map<?, ?> spec, List<?> sharedParameters) {}

  private final Map<?, ?> file;
  private final StringBuilder page = new StringBuilder(INTRODUCTION);

  ApiReferenceGenerator() throws IOException {
    file = new Yaml(new SafeConstructor(new LoaderOptions())).load(Files.readString(OPENAPI));
  }

  static void main() throws IOException {
    Files.writeString(PAGE, new ApiReferenceGenerator().render());
  }

  String render() {
    List<String> tags = list(file, "tags").stream().map(tag -> text(tag, "name")).toList();
    page.append("| Operation | Summary |\n|---|---|\n");
    for (Operation operation : tags.stream().flatMap(tag -> operations(tag).stream()).toList()) {
      String link = "[`%s`](#%s)".formatted(operation.title(), anchor(operation.title()));
      row(link, text(operation.spec(), "summary"));
    }
    page.append("\n## Conventions\n");
    paragraph(text(map(file, "info"), "description"));
    for (String tag : tags) {
      page.append("\n## Operations: ").append(tag).append('\n');
      operations(tag).forEach(this::operation);
    }
    page.append("\n## Schemas\n");
    map(map(file, "components"), "schemas").forEach(this::schema);
    return page.toString();
  }

  private List<Operation> operations(String tag) {
    List<Operation> operations = new ArrayList<>();
    map(file, "paths")
        .forEach((path, item) ->
            ((Map<?, ?>) item)
                .forEach((method, value) -> {
                  if (value instanceof Map<?, ?> spec && list(spec, "tags").indexOf(tag) == 0) {
                    String title = method.toString().toUpperCase(Locale.ROOT) + " " + path;
                    operations.add(new Operation(title, spec, list(item, "parameters")));
                  }
                }));
    return operations;
  }

  private void operation(Operation operation) {
    Map<?, ?> spec = operation.spec();
    page.append("\n### ").append(operation.title()).append('\n');
    paragraph(text(spec, "summary") + ".");
    paragraph(text(spec, "description"));
    List<Object> parameters = new ArrayList<>(operation.sharedParameters());
    parameters.addAll(list(spec, "parameters"));
    if (!parameters.isEmpty()) {
      page.append("\n| Parameter | In | Type | Description |\n|---|---|---|---|\n");
      for (Object reference : parameters) {
        Object parameter = resolve(reference);
        boolean required = text(parameter, "required").equals("true");
        row(
            name(text(parameter, "name"), required),
            text(parameter, "in"),
            type(map(parameter, "schema")),
            text(parameter, "description"));
      }
    }
    if (spec.containsKey("requestBody")) {
      paragraph("Request body: " + content(resolve(spec.get("requestBody"))));
    }
    responses(map(spec, "responses"));
  }

  /// Lists the specific responses in a table, and the shared error responses by status only.
  private void responses(Map<?, ?> responses) {
    List<String> errors = new ArrayList<>();
    page.append("\n| Status | Body | Description |\n|---|---|---|\n");
    responses.forEach((status, response) -> {
      if (status.toString().compareTo("400") >= 0 && !text(response, "$ref").isEmpty()) {
        errors.add(status.toString());
      } else {
        row(status.toString(), content(resolve(response)), text(resolve(response), "description"));
      }
    });
    if (!errors.isEmpty()) {
      paragraph("Errors: " + String.join(", ", errors) + ".");
    }
  }

  private void schema(Object name, Object schema) {
    page.append("\n### ").append(name).append('\n');
    paragraph(text(schema, "description"));
    if (map(schema, "properties").isEmpty()) {
      paragraph("Type: " + type(schema));
    } else {
      page.append("\n| Field | Type | Description |\n|---|---|---|\n");
      fields("", schema);
    }
  }

  private void fields(String prefix, Object schema) {
    map(schema, "properties")
        .forEach((field, value) -> {
          // The concepts page lists the older names.
          if (text(value, "description").startsWith("The older name of ")) {
            return;
          }
          boolean required = list(schema, "required").contains(field);
          row(name(prefix + field, required), type(value), text(value, "description"));
          fields(prefix + field + ".", value);
          fields(prefix + field + "[].", map(value, "items"));
        });
  }

  private static String content(Object message) {
    return map(message, "content").entrySet().stream()
        .map(media -> {
          String type = type(map(media.getValue(), "schema"));
          return media.getKey().equals("application/json")
              ? type
              : type + " as `" + media.getKey() + "`";
        })
        .collect(Collectors.joining(", or "));
  }

  private static String type(Object schema) {
    String reference = text(schema, "$ref");
    if (!reference.isEmpty()) {
      String name = reference.substring(reference.lastIndexOf('/') + 1);
      return "[%s](#%s)".formatted(name, anchor(name));
    }
    List<String> alternatives =
        Stream.of(
                list(schema, "oneOf").stream().map(ApiReferenceGenerator::type),
                list(schema, "type").stream().map(String::valueOf),
                list(schema, "enum").stream().map(value -> "`" + value + "`"))
            .flatMap(each -> each)
            .toList();
    if (!alternatives.isEmpty()) {
      return String.join(" or ", alternatives);
    }
    String type = text(schema, "type");
    String defaultValue = text(schema, "default");
    return switch (type) {
          case "" -> "any";
          case "array" -> "array of " + type(map(schema, "items"));
          default -> text(schema, "format").equals("date-time") ? "timestamp" : type;
        }
        + (defaultValue.isEmpty() ? "" : " (default `" + defaultValue + "`)");
  }

  private Object resolve(Object node) {
    String reference = text(node, "$ref");
    if (reference.isEmpty()) {
      return node;
    }
    Object target = file;
    for (String key : reference.substring("#/".length()).split("/")) {
      target = map(target, key);
    }
    return target;
  }

  private static String name(String name, boolean required) {
    return "`" + name + "`" + (required ? " (required)" : "");
  }

  private static String anchor(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_ -]", "").replace(' ', '-');
  }

  private void paragraph(String text) {
    if (!text.isEmpty()) {
      page.append('\n').append(text).append('\n');
    }
  }

  private void row(String... cells) {
    page.append(
        Stream.of(cells)
            .map(cell -> cell.replace('\n', ' ').replace("|", "\\|"))
            .collect(Collectors.joining(" | ", "| ", " |\n")));
  }

  private static Object field(Object node, String key) {
    return node instanceof Map<?, ?> map ? map.get(key) : null;
  }

  private static Map<?, ?> map(Object node, String key) {
    return field(node, key) instanceof Map<?, ?> map ? map : Map.of();
  }

  private static List<?> list(Object node, String key) {
    return field(node, key) instanceof List<?> list ? list : List.of();
  }

  private static String text(Object node, String key) {
    Object value = field(node, key);
    return value == null ? "" : value.toString().strip();
  }
}
