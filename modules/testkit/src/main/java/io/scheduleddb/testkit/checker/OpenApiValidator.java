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

  /// Longer bodies are skipped, because validating them takes too long.
  private static final int MOST = 1 << 16;

  /// Statuses that any request can get, although no operation lists them.
  private static final Set<Integer> ALWAYS = Set.of(414, 500);

  private static final Pattern NAMESPACE = Pattern.compile("^/namespaces/[^/]+(?=/)");

  /// Matches the response to a partially rejected batch.
  private static final Pattern PARTLY = Pattern.compile("\"refused\":[1-9]");

  /// The response to a dry run has its own type, which `x-dry-run` names.
  private static final Pattern DRY_RUN = Pattern.compile("(.*&)?dry_run(=true)?(&.*)?");

  private final JsonNode file;
  private final Schemas answers;
  private final Schemas requests;

  /// Creates a strict validator, which rejects anything that the file doesn't describe.
  ///
  /// @throws RuntimeException if the text isn't YAML
  public OpenApiValidator(String yaml) {
    this(new YAMLMapper().readTree(yaml), true);
  }

  private OpenApiValidator(JsonNode file, boolean complete) {
    this.file = file;
    JsonNode exact = complete ? ExactSchemas.ofAnswers(file) : file;
    answers = new Schemas(exact);
    requests = new Schemas(ExactSchemas.ofRequests(exact));
  }

  /// Returns the ways in which a request and its response violate the file. A request that the
  /// server accepts must be valid; a rejected one can be valid or invalid.
  public List<String> objections(HttpRequest request, HttpResponse<String> answer) {
    String method = request.method().toLowerCase(Locale.ROOT);
    String path = path(local(request), method);
    String operation = "/paths/" + escaped(path == null ? "" : path) + "/" + method;
    if (file.at(operation).isMissingNode()) {
      boolean known = answer.statusCode() < 400 && !method.equals("head");
      return known ? List.of(method + " " + request.uri() + " isn't described") : List.of();
    }
    List<String> objections = new ArrayList<>();
    String body = RequestBodyCollector.of(request);
    boolean taken = answer.statusCode() < 300 && !PARTLY.matcher(answer.body()).find();
    boolean said = !file.at(operation + "/requestBody").isMissingNode() || !body.equals("{}");
    if (taken && !body.isEmpty() && said) {
      checkRequest(request, body, path, objections);
    }
    String status =
        ALWAYS.contains(answer.statusCode()) || isNowhere(request, answer)
            ? "/components/responses/Problem"
            : operation + "/responses/" + answer.statusCode();
    if (file.at(status).isMissingNode()) {
      objections.add(method + " " + path + " isn't said to answer " + answer.statusCode());
    } else if (!answer.body().isEmpty() && !method.equals("head")) {
      String told = type(answer.headers().firstValue("Content-Type").orElse(""));
      String content = resolved(status) + "/content/" + escaped(told);
      String query = Objects.requireNonNullElse(request.uri().getQuery(), "");
      String preview = file.at(content + "/x-dry-run").asString("");
      boolean dry = !preview.isEmpty() && DRY_RUN.matcher(query).matches();
      String schema = dry ? "/components/schemas/" + preview : content + "/schema";
      String what = "answer " + answer.statusCode() + " to " + method + " " + path;
      check(content, schema, told, answer.body(), what, objections);
    }
    return objections;
  }

  /// Returns the request's path without its namespace prefix.
  private static String local(HttpRequest request) {
    return NAMESPACE.matcher(request.uri().getPath()).replaceFirst("");
  }

  /// Any namespaced route can return 404 for an unknown namespace, or 405 for an operation other
  /// than a list across all namespaces.
  private static boolean isNowhere(HttpRequest request, HttpResponse<String> answer) {
    return Set.of(404, 405).contains(answer.statusCode())
        && !local(request).equals(request.uri().getPath());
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
        passOver(content + "/schema", item + "get/responses/200", fields);
      }
      requests
          .at(content + "/schema")
          .validate(fields)
          .forEach(error -> objections.add(what + ": " + error + " in " + shown(body)));
    }
  }

  /// Removes response-only fields, because `PUT` accepts the response of `GET`.
  private void passOver(String schema, String shownBy, JsonNode body) {
    String answer = resolved(shownBy) + "/content/application~1json/schema";
    Set<String> shown = new HashSet<>(file.at(resolved(answer) + "/properties").propertyNames());
    shown.removeAll(file.at(resolved(schema) + "/properties").propertyNames());
    if (body instanceof ObjectNode fields) {
      fields.remove(shown);
    }
  }

  /// Creates a validator for an earlier release's file, which allows additions in responses.
  public static OpenApiValidator released(String yaml) {
    return new OpenApiValidator(new YAMLMapper().readTree(yaml), false);
  }

  /// Returns the ways in which a response would break a client generated from this file.
  public List<String> surprises(HttpRequest request, HttpResponse<String> answer) {
    String method = request.method().toLowerCase(Locale.ROOT);
    String path = path(local(request), method);
    String told = type(answer.headers().firstValue("Content-Type").orElse(""));
    String status =
        "/paths/%s/%s/responses/%d"
            .formatted(escaped(path == null ? "" : path), method, answer.statusCode());
    String content = resolved(status) + "/content/" + escaped(told);
    List<String> surprises = new ArrayList<>();
    boolean may = asksWhatIsKnown(request, status.replaceFirst("/responses/.*", "/parameters"));
    if (may && answer.statusCode() < 300 && !file.at(content).isMissingNode()) {
      String what = "answer " + answer.statusCode() + " to " + method + " " + path;
      check(content, content + "/schema", told, answer.body(), what, surprises);
    }
    return surprises;
  }

  /// Returns whether the file lists all query parameters of a request. Others imply a newer client.
  private boolean asksWhatIsKnown(HttpRequest request, String parameters) {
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
      answers
          .at(schema)
          .validate(body, InputFormat.JSON)
          .forEach(error -> objections.add(what + ": " + error + " in " + shown(body)));
    }
  }

  /// Returns whether the body can be validated, and reports an undocumented media type.
  private boolean isDescribed(
      String content, String type, String body, String what, List<String> objections) {
    if (file.at(content).isMissingNode()) {
      objections.add(what + " isn't said to be " + type);
      return false;
    }
    return type.matches("application/(.*\\+)?json") && body.length() < MOST;
  }

  private static String shown(String body) {
    return body.length() > 1_000 ? body.substring(0, 1_000) + "…" : body;
  }

  /// Returns the examples that violate their schemas.
  public List<String> wrongExamples() {
    List<String> wrong = new ArrayList<>();
    examples("", file, wrong);
    return wrong;
  }

  private void examples(String at, JsonNode node, List<String> wrong) {
    boolean beside = node.has("schema");
    String schema = beside ? at + "/schema" : at;
    if (node.has("example") && (beside || at.contains("/schemas/") || at.contains("/schema/"))) {
      example(schema, node.get("example"), wrong);
    }
    if (beside && node.has("examples")) {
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
    answers.at(schema).validate(example).forEach(error -> wrong.add(schema + ": " + error));
  }

  /// Returns the target of the reference at `pointer`, or `pointer` if there is no reference.
  private String resolved(String pointer) {
    JsonNode reference = file.at(pointer + "/$ref");
    return reference.isMissingNode() ? pointer : reference.asString().substring(1);
  }

  /// Returns the matching path template with the fewest variables, or null if none matches.
  private @Nullable String path(String said, String method) {
    String[] parts = said.split("/", -1);
    return file.get("paths").propertyNames().stream()
        .filter(path -> file.get("paths").get(path).has(method))
        .filter(path -> matches(path.split("/"), parts))
        .min(Comparator.comparingLong(path -> path.chars().filter(c -> c == '{').count()))
        .orElse(null);
  }

  private static boolean matches(String[] path, String[] said) {
    boolean same = path.length == said.length;
    for (int i = 0; same && i < path.length; i++) {
      same = path[i].startsWith("{") || path[i].equals(said[i]);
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
