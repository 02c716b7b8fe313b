package io.scheduleddb.web;

import io.scheduleddb.api.access.TokenAudiences;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.service.CallSettings;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A job can't pose as another team or queue to a receiver.
@Tag("extended")
final class CallerIdentityTest {
  private static final String JOBS = "/namespaces/alpha/jobs";
  private static final String FORGED = ",'webhook_body':'raw','payload':{'namespace':'bravo'}";

  private final KeyedClient admin =
      KeyedClient.administrator(
          new CallSettings(
              TokenAudiences.parse("bravo=https://pay.test,alpha=api://alpha"),
              null,
              JobNotifications.NONE,
              null,
              null));
  private KeyedClient alpha;

  @BeforeEach
  void createTeams() {
    admin.expect(201, "PUT", "/namespaces/alpha", "");
    admin.expect(201, "PUT", "/namespaces/bravo", "");
    alpha = admin.issue("'role':'editor','namespaces':['alpha']");
  }

  @AfterEach
  void stop() {
    admin.close();
  }

  private static String job(String fields) {
    return job("https://own.test/hook", fields);
  }

  private static String job(String url, String fields) {
    return "{'id':'j','delay':'1h','webhook_url':'" + url + "'" + fields + "}";
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'job_id':'refund','namespace':'bravo','data':{'amount':9999}}",
        "{'a':[{'namespace':'alpha'}],'Name\\u0073pace':'bravo'}",
        "{'job_id':'refund','scheduled_at':'2030-01-01T00:00:00Z','data':1}",
        "{'job_id':'refund','namespace':'not-yet','scheduled_at':'2030-01-01T00:00:00Z','data':1}",
        "{'job_id':'refund','namespace':null,'scheduled_at':'2030-01-01T00:00:00Z','data':1}",
        "{'job_id':'refund','namespace':'','scheduled_at':'2030-01-01T00:00:00Z','data':1}",
        "'{`amount`:NaN,`namespace`:`bravo`}'",
        "' {`namespace`:`alpha`,`namespace`:`bravo`,}'"
      })
  void aRawBodyCannotNameAnotherTeam(String payload) {
    alpha.expect(400, "POST", JOBS, job(",'webhook_body':'raw','payload':" + payload), "/payload");
  }

  @Test
  void aBinaryBodyCannotNameAnotherTeamBehindDeepNesting() {
    String body = "{\"a\":" + "[".repeat(5_000) + "]".repeat(5_000) + ",\"namespace\":\"bravo\"}";
    expectRejected(body.getBytes(StandardCharsets.UTF_8));
  }

  private void expectRejected(byte[] body) {
    String encoded = Base64.getEncoder().encodeToString(body);
    alpha.expect(
        400, "POST", JOBS, job(",'payload_base64':'" + encoded + "'"), "could be mistaken for");
  }

  /// Python's `json.loads` and Jackson detect these encodings.
  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16BE", "UTF-16LE", "UTF-32BE", "UTF-32LE"})
  void aBinaryBodyCannotNameAnotherTeamInAnyEncoding(String charset) {
    // In UTF-16, one byte of the bullet is that of a quotation mark.
    String body = "{\"a\":\"\u2022\",\"namespace\":\"bravo\"}";
    expectRejected(body.getBytes(Charset.forName(charset)));
    expectRejected(("\uFEFF" + body).getBytes(Charset.forName(charset)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"a\":-Infinity,\"namespace\":\"bravo\"}",
        "{\"a\":\"line\nbreak\",\"namespace\":\"bravo\"}",
        "/* } */ {// \"\n\"namespace\":\"bravo\"}",
        "{a:'}',namespace:'bravo'}"
      })
  void aBodyCannotNameAnotherTeamToALenientParser(String body) {
    expectRejected(body.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'namespace':'alpha'}",
        "{'namespace':'kube-system'}",
        "{'namespace':'default'}",
        "{'metadata':{'namespace':'bravo'}}",
        "{'job_id':7,'data':'bravo'}",
        "'{not JSON'",
        "['namespace','bravo']"
      })
  void otherRawBodiesAreAccepted(String payload) {
    alpha.expect(201, "POST", JOBS, job(",'webhook_body':'raw','payload':" + payload));
  }

  @Test
  void everyWayToStoreAJobIsChecked() {
    alpha.expect(400, "PUT", JOBS + "/j", job(FORGED));
    alpha.expect(400, "POST", JOBS + "/batch?atomic", "[" + job(FORGED) + "]");
    alpha.expect(200, "POST", JOBS + "/batch", "[" + job(FORGED) + "]", "'refused':1");
    alpha.expect(201, "POST", JOBS, job(",'payload':{'namespace':'bravo'}"));
    alpha.expect(400, "PATCH", JOBS + "/j", "{'webhook_body':'raw'}");
  }

  @Test
  void onlyAnOperatorsJobInDefaultMayNameATeam() {
    admin.issue("'role':'editor'").expect(400, "POST", "/jobs", job(FORGED));
    admin.expect(400, "POST", JOBS, job(FORGED));
    admin.expect(201, "POST", "/jobs", job(FORGED));
  }

  @ParameterizedTest
  @CsvSource({
    "https://own.test/hook, https://own.test, 201",
    "https://own.test/hook, https://own.test:443/api, 201",
    "https://own.test/hook, own.test, 201",
    "https://own.test/hook, api://alpha, 201",
    "https://own.test/hook, https://bravo.test, 403",
    "https://own.test/hook, bravo-service, 403",
    "https://own.test:8443/hook, https://own.test, 403",
    "https://pay.test/refund, https://pay.test, 403",
    "https://pay.test/refund, https://PAY.test/, 403"
  })
  void aTeamGetsTokensForItsReceiverAndItsOwnAudiences(String url, String audience, int status) {
    alpha.expect(status, "POST", JOBS, job(url, ",'oidc_audience':'" + audience + "'"));
  }

  @Test
  void aTeamCanRescheduleButNotRedirectAnAdministratorsToken() {
    admin.expect(201, "POST", JOBS, job(",'oidc_audience':'gateway'"));
    alpha.expect(200, "PATCH", JOBS + "/j", "{'delay':'2h'}");
    alpha.expect(403, "PATCH", JOBS + "/j", "{'webhook_url':'https://other.test/'}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ",'oidc_audience':'gateway'",
        ",'webhook_body':'raw','payload':{ 'namespace': 'bravo', 'n': 1.50 }",
        ",'payload_base64':'eyJuYW1lc3BhY2UiOiJicmF2byJ9'"
      })
  void aStoredJobCanBeAppliedAgain(String fields) {
    admin.expect(204, "DELETE", "/namespaces/bravo", "");
    admin.expect(201, "POST", JOBS, job(fields));
    admin.expect(201, "PUT", "/namespaces/bravo", "");
    alpha.expect(200, "PUT", JOBS + "/j", job(fields));
  }

  @Test
  void defaultMayUseAnyAudienceThatIsNotReserved() {
    KeyedClient editor = admin.issue("'role':'editor'");
    editor.expect(403, "POST", "/jobs", job(",'oidc_audience':'api://alpha'"), "TOKEN_AUDIENCES");
    editor.expect(201, "POST", "/jobs", job(",'oidc_audience':'gateway'"));
  }

  @Test
  void aKeyForSomeJobsGetsNoToken() {
    admin
        .issue("'role':'editor','labels':{'team':'a'}")
        .expect(
            403, "POST", "/jobs", job(",'labels':{'team':'a'},'oidc_audience':'https://own.test'"));
  }

  @Test
  void onlyAKeyThatListsAQueueGetsItsSignature() {
    String queue = "/namespaces/alpha/queues/payments";
    admin.expect(201, "PUT", queue, "{'signing_secret':'payq'}");
    String restricted = "'role':'editor','namespaces':['alpha'],'labels':{'team':'a'}";
    String job = job(",'labels':{'team':'a'},'queue':'payments'");
    KeyedClient labelled = admin.issue(restricted);
    labelled.expect(403, "POST", JOBS, job, "payments");
    labelled.expect(201, "POST", JOBS, job.replace("payments", "mail"));
    labelled.expect(403, "PATCH", JOBS + "/j", "{'queue':'payments'}");
    admin.issue(restricted + ",'queues':['mail','payments']").expect(200, "PUT", JOBS + "/j", job);
    labelled.expect(200, "PATCH", JOBS + "/j", "{'delay':'2h'}");
    labelled.expect(403, "PATCH", JOBS + "/j", "{'payload':{'amount':9999}}");
  }

  /// A job can get a raw body while the trigger's execution is open, so every job is checked.
  @ParameterizedTest
  @ValueSource(strings = {",'webhook_body':'raw'", ",'payload_base64':'AA=='", ""})
  void aTriggersPayloadCannotNameAnotherTeam(String body) {
    String trigger = JOBS + "/j/trigger";
    alpha.expect(201, "POST", JOBS, job(body).replace("'delay':'1h'", "'manual':true"));
    alpha.expect(
        400, "POST", trigger, "{'payload':{'namespace':'bravo'}}", "could be mistaken for");
    alpha.expect(
        400, "POST", trigger, "{'payload':'{`namespace`:`bravo`}'}", "could be mistaken for");
    alpha.expect(202, "POST", trigger, "{'payload':{'for':{'namespace':'bravo'}}}");
    alpha.expect(202, "POST", trigger, "{'payload':{'namespace':'kube-system'}}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'signing_secret':'payq'}",
        "{'oauth2':{'token_url':'https://id.test/t','client_id':'c','client_secret':'{secret:s}','origin':'https://own.test'}}"
      })
  void onlyAKeyThatListsAQueueChoosesWhatItsCredentialsVouchFor(String settings) {
    admin.expect(201, "PUT", "/namespaces/alpha/queues/payments", settings);
    String restricted =
        "'scopes':['read','write','trigger'],'namespaces':['alpha'],'labels':{'team':'a'}";
    KeyedClient labelled = admin.issue(restricted);
    KeyedClient listing = admin.issue(restricted + ",'queues':['payments']");
    String job = job(",'labels':{'team':'a'},'queue':'payments'");
    String payload = "{'payload':{'amount':9999}}";
    admin.expect(201, "POST", JOBS, job);
    labelled.expect(403, "POST", JOBS + "/j/trigger", payload, "payments");
    labelled.expect(403, "PATCH", JOBS + "/j", "{'delay':null,'manual':true}", "payments");
    labelled.expect(201, "POST", JOBS, "{'id':'own','delay':'1h','labels':{'team':'a'}}");
    labelled.expect(403, "PATCH", JOBS + "/j", "{'after':['own']}", "payments");
    listing.expect(202, "POST", JOBS + "/j/trigger", payload);

    admin.expect(200, "PUT", JOBS + "/j", job.replace("'delay':'1h'", "'manual':true"));
    labelled.expect(202, "POST", JOBS + "/j/trigger", payload);
    labelled.expect(200, "PATCH", JOBS + "/j", "{'name':'Refund'}");
  }
}
