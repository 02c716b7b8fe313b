package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Causes each problem that has its own code.
@Tag("extended")
class ProblemCodesTest {
  /// The libraries and the CLI of releases 1.0 to 1.2 know no codes, and look for these phrases in
  /// `detail`. Never change them.
  private static final Map<Problem.Code, String> RELEASED_PHRASES =
      Map.ofEntries(
          Map.entry(Problem.Code.API_KEYS_DISABLED, "ADMIN_KEY_FILE"),
          Map.entry(Problem.Code.SCOPE_MISSING, "needs the scope"),
          Map.entry(Problem.Code.NAMESPACE_NOT_ALLOWED, "no access to namespace"),
          Map.entry(Problem.Code.HOST_NOT_ALLOWED, "doesn't serve the host"),
          Map.entry(Problem.Code.JOB_NOT_FOUND, "^there is no job "),
          Map.entry(Problem.Code.JOB_EXISTS, "already exists"),
          Map.entry(Problem.Code.JOB_FINISHED, "already finished"),
          Map.entry(Problem.Code.JOB_PURGED, "purged early"),
          Map.entry(Problem.Code.JOB_DELETED, "this Idempotency-Key"),
          Map.entry(Problem.Code.TOO_MANY_OPEN_EXECUTIONS, "open executions"),
          Map.entry(Problem.Code.MAX_JOBS_REACHED, "^max_jobs of .*$"),
          Map.entry(Problem.Code.MAX_BYTES_REACHED, "^max_bytes of .*$"));

  private static final String LATER = "{'id':'a','delay':'1h'}";

  private final KeyedClient client = KeyedClient.administrator();
  private final HttpWorker admin = new HttpWorker(client);

  @AfterEach
  void stop() {
    client.close();
  }

  /// A problem must not contain another one's phrase either, or those releases would confuse them.
  @ParameterizedTest
  @EnumSource
  void eachProblemHasItsCodeAndThePhraseThatReleasedLibrariesNeed(Problem.Code code)
      throws IOException {
    JsonObject problem = cause(code);
    assertEquals(Problem.of(code, "").codeText(), problem.getString("code"));
    String detail = problem.getString("detail");
    RELEASED_PHRASES.forEach((owner, phrase) ->
        assertEquals(
            owner == code, Pattern.compile(phrase).matcher(detail).find(), phrase + ": " + detail));
  }

  private JsonObject cause(Problem.Code code) throws IOException {
    return switch (code) {
      case API_KEYS_DISABLED -> {
        try (RunningServer open = RunningServer.serving()) {
          yield parse(open.get("/keys").body());
        }
      }
      case SCOPE_MISSING -> key("'scopes':['read']").send(403, "POST", "/jobs", LATER);
      case NAMESPACE_NOT_ALLOWED ->
          key("'scopes':['write']").send(403, "POST", "/namespaces/other/jobs", LATER);
      case HOST_NOT_ALLOWED -> requestUnknownHost();
      case JOB_NOT_FOUND -> admin.send(404, "POST", "/jobs/a/cancel", "");
      case NAMESPACE_NOT_FOUND -> admin.send(404, "POST", "/namespaces/other/jobs/a/cancel", "");
      case JOB_EXISTS -> {
        admin.create("a", "");
        yield admin.send(409, "POST", "/jobs", LATER);
      }
      case JOB_FINISHED -> {
        complete();
        yield admin.send(409, "POST", "/jobs/a/cancel", "");
      }
      case JOB_PURGED -> {
        admin.send(201, "PUT", "/queues/q", "{'keep_completed':'1m'}");
        complete();
        admin.advance(600);
        yield admin.send(409, "POST", "/jobs", LATER);
      }
      case JOB_DELETED -> {
        admin.send(204, "DELETE", "/jobs/" + createWithIdempotencyKey().getString("id"), "");
        yield createWithIdempotencyKey();
      }
      case UNIQUE_KEY_HELD -> {
        admin.create("b", ",'unique_key':'k'");
        yield admin.send(409, "PUT", "/jobs/a", "{'delay':'1h','unique_key':'k'}");
      }
      case TOO_MANY_OPEN_EXECUTIONS -> {
        admin.send(201, "POST", "/jobs", "{'id':'a','interval':'1h','queue':'q','handler':'h'}");
        client.server().scheduler.addQueuedExecutions(1, 10_000);
        yield admin.send(409, "POST", "/jobs/a/trigger", "");
      }
      case MAX_JOBS_REACHED -> addChildren("{'max_jobs':1}");
      case MAX_BYTES_REACHED -> addChildren("{'max_bytes':70000}");
      case CREATE_RATE_REACHED -> {
        admin.send(201, "PUT", "/namespaces/default", "{'create_rate':{'starts':1,'per':'1h'}}");
        admin.create("b", "");
        yield admin.send(429, "POST", "/jobs", LATER);
      }
    };
  }

  private HttpWorker key(String fields) {
    return new HttpWorker(client.issue(fields));
  }

  private void complete() {
    admin.create("a", "");
    admin.report(200, admin.take(), "complete", "{}");
  }

  /// Adds two children, because a quota has a margin for one.
  private JsonObject addChildren(String quota) {
    admin.send(201, "PUT", "/namespaces/default", quota);
    admin.create("a", "");
    String child = "{'key':'%s','queue':'q','handler':'h','payload':'" + "x".repeat(80_000) + "'}";
    String children = child.formatted("a") + "," + child.formatted("b");
    JsonObject lease = admin.poll(",'resumable':true").getFirst();
    return admin.report(429, lease, "children", "{'name':'g','jobs':[" + children + "]}");
  }

  private JsonObject createWithIdempotencyKey() {
    HttpRequest.Builder request =
        client
            .server()
            .request("/jobs")
            .header("Authorization", "Bearer " + client.key())
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", "k")
            .POST(HttpRequest.BodyPublishers.ofString("{\"delay\":\"1h\"}"));
    return parse(client.server().send(request).body());
  }

  private static JsonObject requestUnknownHost() throws IOException {
    try (RunningServer server =
        RunningServer.allowing(new WebOptions.Browsers(Set.of(), Set.of()))) {
      String response =
          RawHttp.exchange(
              server.rest.port(),
              "GET /jobs HTTP/1.1\r\nHost: jobs.example\r\nConnection: close\r\n\r\n");
      return parse(response.substring(response.indexOf('{')));
    }
  }

  private static JsonObject parse(String json) {
    try (JsonReader reader = Json.createReader(new StringReader(json))) {
      return reader.readObject();
    }
  }

  @Test
  void anyOtherProblemHasTheCodeOfItsType() {
    assertEquals("invalid_request", admin.send(400, "POST", "/jobs", "{}").getString("code"));
  }

  @Test
  void aRejectedJobOfABatchHasItsCode() {
    admin.create("a", "");
    JsonObject results = admin.send(200, "POST", "/jobs/batch", "[" + LATER + "]");
    assertEquals("'job_exists'", HttpWorker.at(results, "/results/0/problem/code"));
  }

  @Test
  void anAtomicBatchHasTheCodeOfItsRejectedJob() {
    admin.create("a", "");
    JsonObject problem = admin.send(409, "POST", "/jobs/batch?atomic", "[" + LATER + "]");
    assertEquals("job_exists", problem.getString("code"));
  }

  @Test
  void aRejectedLeaseReportOfABatchHasItsCode() {
    admin.send(201, "PUT", "/namespaces/default", "{'max_bytes':2000}");
    admin.create("a", "");
    admin.create("b", "");
    List<JsonObject> leases = admin.poll(",'resumable':true,'max':2");
    // The steps of one execution use up the margin.
    JsonObject results = JsonObject.EMPTY_JSON_OBJECT;
    for (int step = 0; step < 3; step++) {
      String report =
          "{'reports':[{'token':'%s','action':'step','name':'s%d','result':'%s'}]}"
              .formatted(leases.get(step / 2).getString("token"), step, "x".repeat(250_000));
      results = admin.send(200, "POST", "/leases/batch", report);
    }
    assertEquals("'max_bytes_reached'", HttpWorker.at(results, "/results/0/problem/code"));
  }

  @Test
  void aRestrictedKeyCannotTellAHiddenJobFromAMissingOne() {
    HttpWorker restricted = key("'scopes':['read','write'],'labels':{'team':'a'}");
    JsonObject missing = restricted.send(404, "POST", "/jobs/a/cancel", "");
    admin.create("a", "");
    assertEquals(missing, restricted.send(404, "POST", "/jobs/a/cancel", ""));
  }

  @Test
  void aRestrictedKeyCannotTellAHiddenNamespaceFromAMissingOne() {
    HttpWorker restricted = key("'scopes':['read']");
    JsonObject missing = admin.send(404, "GET", "/namespaces/other", "");
    JsonObject forbidden = restricted.send(403, "GET", "/namespaces/other/jobs", "");
    admin.send(201, "PUT", "/namespaces/other", "{}");
    assertEquals(missing, restricted.send(404, "GET", "/namespaces/other", ""));
    assertEquals(forbidden, restricted.send(403, "GET", "/namespaces/other/jobs", ""));
  }

  @Test
  void aRestrictedKeyIsNotToldWhichJobHoldsAUniqueKey() {
    admin.create("hidden", ",'unique_key':'k'");
    String job = "{'delay':'1h','unique_key':'k','labels':{'team':'a'}}";
    JsonObject problem =
        key("'scopes':['write'],'labels':{'team':'a'}").send(409, "PUT", "/jobs/a", job);
    assertEquals("unique_key_held", problem.getString("code"));
    assertFalse(problem.toString().contains("hidden"), problem::toString);
  }

  @Test
  void theReferenceListsEveryCodeWithItsStatus() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/http.md"));
    for (Problem.Code code : Problem.Code.values()) {
      Problem problem = Problem.of(code, "");
      String row = "| %d | `%s` |".formatted(problem.kind().status(), problem.codeText());
      assertTrue(page.contains(row), row);
    }
  }
}
