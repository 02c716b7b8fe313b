package io.scheduleddb.testkit.checker;

import static io.scheduleddb.testkit.checker.ExactSchemas.escaped;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.scheduleddb.testkit.receiver.RequestBodyCollector;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Validates requests, responses and examples against an OpenAPI 3.1 file. Thread-safe.
public final class OpenApiValidator {
  private static final String ID = "https://openapi.test/file";

  /// Bodies of this length or more aren't validated, because that would take too long.
  private static final int MAX_BODY_CHARS = 1 << 16;

  /// Status codes that any request can get as a response, although no operation lists them.
  private static final Set<Integer> UNLISTED_STATUSES = Set.of(414, 500);

  private static final Pattern NAMESPACE = Pattern.compile("^/namespaces/[^/]+(?=/)");

  /// Matches the response to a partially rejected batch.
  private static final Pattern PARTIALLY_REJECTED = Pattern.compile("\"refused\":[1-9]");

  /// Matches the query of a dry run. Its response has a different schema, which the extension
  /// `x-dry-run` names.
  private static final Pattern DRY_RUN = Pattern.compile("(.*&)?dry_run(=true)?(&.*)?");

  private final JsonNode file;
  private final Schemas responses;
  private final Schemas requests;

  /// Creates a strict validator, which rejects anything that the file doesn't describe.
  ///
  /// @throws RuntimeException if the text isn't YAML
  public OpenApiValidator(String yaml) {
    this(new YAMLMapper().readTree(yaml), true);
  }

  private OpenApiValidator(JsonNode file, boolean complete) {
    this.file = file;
    JsonNode exact = complete ? ExactSchemas.ofResponses(file) : file;
    responses = new Schemas(exact);
    requests = new Schemas(ExactSchemas.ofRequests(exact));
  }

  /// Returns the ways in which a request and its response violate the file. A request that the
  /// server accepts must be valid; a rejected one can be valid or invalid.
  public List<String> violations(HttpRequest request, HttpResponse<String> response) {
    String method = request.method().toLowerCase(Locale.ROOT);
    String path = path(local(request), method);
    String operation = "/paths/" + escaped(path == null ? "" : path) + "/" + method;
    if (file.at(operation).isMissingNode()) {
      boolean known = response.statusCode() < 400 && !method.equals("head");
      return known ? List.of(method + " " + request.uri() + " isn't described") : List.of();
    }
    List<String> objections = new ArrayList<>();
    String body = RequestBodyCollector.of(request);
    boolean accepted =
        response.statusCode() < 300 && !PARTIALLY_REJECTED.matcher(response.body()).find();
    boolean expectsBody =
        !file.at(operation + "/requestBody").isMissingNode() || !body.equals("{}");
    if (accepted && !body.isEmpty() && expectsBody) {
      checkRequest(request, body, path, objections);
    }
    String status =
        UNLISTED_STATUSES.contains(response.statusCode()) || isNamespaceError(request, response)
            ? "/components/responses/Problem"
            : operation + "/responses/" + response.statusCode();
    if (file.at(status).isMissingNode()) {
      objections.add(method + " " + path + " has no documented status " + response.statusCode());
    } else if (!response.body().isEmpty() && !method.equals("head")) {
      String mediaType = type(response.headers().firstValue("Content-Type").orElse(""));
      String content = resolved(status) + "/content/" + escaped(mediaType);
      String schema = responseSchema(request, content);
      String what = "response " + response.statusCode() + " to " + method + " " + path;
      check(content, schema, mediaType, response.body(), what, objections);
    }
    return objections;
  }

  /// Returns the location of the schema of the response that the request has asked for.
  private String responseSchema(HttpRequest request, String content) {
    String query = Objects.requireNonNullElse(request.uri().getQuery(), "");
    String variant = "";
    if (DRY_RUN.matcher(query).matches()) {
      variant = file.at(content + "/x-dry-run").asString("");
    } else if (request.headers().allValues("Prefer").contains("return=minimal")) {
      variant = file.at(content + "/x-minimal").asString("");
    }
    return variant.isEmpty() ? content + "/schema" : "/components/schemas/" + variant;
  }

  /// Returns the request's path without its namespace prefix.
  private static String local(HttpRequest request) {
    return NAMESPACE.matcher(request.uri().getRawPath()).replaceFirst("");
  }

  /// Returns whether the response is one that any route under `/namespaces/` can give: 404 for an
  /// unknown namespace, or 405 for a request that addresses all namespaces but isn't a list
  /// request.
  private static boolean isNamespaceError(HttpRequest request, HttpResponse<String> response) {
    return Set.of(404, 405).contains(response.statusCode())
        && !local(request).equals(request.uri().getRawPath());
  }

  private void checkRequest(
      HttpRequest request, String body, @Nullable String path, List<String> objections) {
    String method = request.method().toLowerCase(Locale.ROOT);
    String type = type(request.headers().firstValue("Content-Type").orElse(""));
    String item = "/paths/" + escaped(path == null ? "" : path) + "/";
    String content = resolved(item + method + "/requestBody") + "/content/" + escaped(type);
    String what = "request " + method + " " + path;
    if (isDescribed(content, type, body, what, objections)) {
      JsonNode fields = ExactSchemas.withoutNulls(new JsonMapper().readTree(body));
      if (method.equals("put")) {
        removeReadOnlyFields(content + "/schema", item + "get/responses/200", fields);
      }
      requests
          .at(content + "/schema")
          .validate(fields)
          .forEach(error -> objections.add(what + ": " + error + " in " + shown(body)));
    }
  }

  /// Removes response-only fields from a `PUT` body. The server ignores them, so that clients can
  /// send back what `GET` returned.
  private void removeReadOnlyFields(String schema, String shownBy, JsonNode body) {
    String response = resolved(shownBy) + "/content/application~1json/schema";
    Set<String> shown = new HashSet<>(file.at(resolved(response) + "/properties").propertyNames());
    shown.removeAll(file.at(resolved(schema) + "/properties").propertyNames());
    if (body instanceof ObjectNode fields) {
      fields.remove(shown);
    }
  }

  /// Creates a validator for the OpenAPI file of an earlier release. It allows responses to contain
  /// fields and values that the file doesn't list.
  public static OpenApiValidator released(String yaml) {
    return new OpenApiValidator(new YAMLMapper().readTree(yaml), false);
  }

  /// Returns the ways in which a response would break a client generated from this file.
  public List<String> clientIncompatibilities(HttpRequest request, HttpResponse<String> response) {
    String method = request.method().toLowerCase(Locale.ROOT);
    String path = path(local(request), method);
    String mediaType = type(response.headers().firstValue("Content-Type").orElse(""));
    String status =
        "/paths/%s/%s/responses/%d"
            .formatted(escaped(path == null ? "" : path), method, response.statusCode());
    String content = resolved(status) + "/content/" + escaped(mediaType);
    List<String> surprises = new ArrayList<>();
    boolean may =
        hasOnlyListedParameters(request, status.replaceFirst("/responses/.*", "/parameters"));
    if (may && response.statusCode() < 300 && !file.at(content).isMissingNode()) {
      String what = "response " + response.statusCode() + " to " + method + " " + path;
      check(content, responseSchema(request, content), mediaType, response.body(), what, surprises);
    }
    return surprises;
  }

  /// Returns whether the file lists all query parameters of a request. A request with any other
  /// parameter can't come from a client that was generated from this file.
  private boolean hasOnlyListedParameters(HttpRequest request, String parameters) {
    String query = request.uri().getQuery();
    if (query == null) {
      return true;
    }
    Set<String> known = new HashSet<>();
    for (int i = 0; i < file.at(parameters).size(); i++) {
      known.add(file.at(resolved(parameters + "/" + i) + "/name").asString());
    }
    return Arrays.stream(query.split("&"))
        .allMatch(each -> known.contains(each.replaceFirst("=.*", "")));
  }

  private void check(
      String content,
      String schema,
      String type,
      String body,
      String what,
      List<String> objections) {
    if (isDescribed(content, type, body, what, objections)) {
      responses
          .at(schema)
          .validate(body, InputFormat.JSON)
          .forEach(error -> objections.add(what + ": " + error + " in " + shown(body)));
    }
  }

  /// Returns whether the body can be validated, and reports an undocumented media type.
  private boolean isDescribed(
      String content, String type, String body, String what, List<String> objections) {
    if (file.at(content).isMissingNode()) {
      objections.add(what + " has no documented content type " + type);
      return false;
    }
    return type.matches("application/(.*\\+)?json") && body.length() < MAX_BODY_CHARS;
  }

  private static String shown(String body) {
    return body.length() > 2_000 ? body.substring(0, 2_000) + "…" : body;
  }

  /// Returns the examples that violate their schemas.
  public List<String> wrongExamples() {
    List<String> wrong = new ArrayList<>();
    examples("", file, wrong);
    return wrong;
  }

  private void examples(String at, JsonNode node, List<String> wrong) {
    boolean hasSchema = node.has("schema");
    String schema = hasSchema ? at + "/schema" : at;
    if (node.has("example")
        && !at.endsWith("/properties")
        && (hasSchema || at.contains("/schemas/") || at.contains("/schema/"))) {
      example(schema, node.get("example"), wrong);
    }
    if (hasSchema && node.has("examples")) {
      node.get("examples").forEach(each -> example(schema, each.get("value"), wrong));
    }
    for (Map.Entry<String, JsonNode> member : node.properties()) {
      examples(at + "/" + escaped(member.getKey()), member.getValue(), wrong);
    }
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      examples(at + "/" + i, node.get(i), wrong);
    }
  }

  private void example(String schema, JsonNode example, List<String> wrong) {
    responses.at(schema).validate(example).forEach(error -> wrong.add(schema + ": " + error));
  }

  /// Returns the target of the reference at `pointer`, or `pointer` if there is no reference.
  private String resolved(String pointer) {
    JsonNode reference = file.at(pointer + "/$ref");
    return reference.isMissingNode() ? pointer : reference.asString().substring(1);
  }

  /// Returns the matching path template with the fewest variables, or null if none matches.
  private @Nullable String path(String actual, String method) {
    String[] parts = actual.split("/", -1);
    return file.get("paths").propertyNames().stream()
        .filter(path -> file.get("paths").get(path).has(method))
        .filter(path -> matches(path.split("/"), parts))
        .min(Comparator.comparingLong(path -> path.chars().filter(c -> c == '{').count()))
        .orElse(null);
  }

  private static boolean matches(String[] path, String[] actual) {
    boolean same = path.length == actual.length;
    for (int i = 0; same && i < path.length; i++) {
      same = path[i].startsWith("{") || path[i].equals(actual[i]);
    }
    return same;
  }

  private static String type(String header) {
    return header.replaceFirst("\\s*;.*", "").strip().toLowerCase(Locale.ROOT);
  }

  /// The schemas of a file, by JSON Pointer.
  private static final class Schemas {
    private final SchemaRegistry registry;
    private final Map<String, Schema> known = new ConcurrentHashMap<>();

    Schemas(JsonNode file) {
      registry =
          SchemaRegistry.withDefaultDialect(
              SpecificationVersion.DRAFT_2020_12,
              with -> with.schemas(Map.of(ID, file.toString())));
    }

    Schema at(String pointer) {
      String fragment = pointer.replace("{", "%7B").replace("}", "%7D");
      return known.computeIfAbsent(
          fragment, at -> registry.getSchema(SchemaLocation.of(ID + "#" + at)));
    }
  }
}
