package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.job.JobForm;
import io.scheduleddb.web.resource.QueueFields;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests how requests set `oauth2` on jobs and queues.
final class OAuthFieldsTest {
  private static String json(String fields) {
    return ("{" + fields + "}")
        .replace(
            "CLIENT", "'token_url':'http://id.test/','client_id':'c','client_secret':'{secret:c}'")
        .replace("URL", "'webhook_url':'http://a.test/'")
        .replace('\'', '"');
  }

  @Test
  void everyFieldSurvivesStorage() {
    String fields =
        "URL,'delay':'1h','oauth2':{CLIENT,'client_auth':'post','scope':'a b+%','audience':'é'}";
    OAuthClient client = JobForm.read(json(fields), null).get(JobSchema.OAUTH2);
    assertEquals(
        new OAuthClient(
            "http://id.test/",
            "c",
            "{secret:c}",
            OAuthClient.Authentication.POST,
            "a b+%",
            "é",
            "",
            ""),
        OAuthClient.parse(client.text()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "URL,'oauth2':{}                                     | /oauth2/token_url",
        "URL,'oauth2':{'client_secret':'literal-value'}      | must refer to a stored secret",
        "URL,'oauth2':{'client_secret':'{secret:c}literal'}  | must refer to a stored secret",
        "URL,'oauth2':{'token_url':'http://i.test/{secret:c}'} | only client_secret can",
        "URL,'oauth2':{CLIENT,'client_auth':'jwt'}           | /oauth2/client_auth",
        "URL,'oauth2':{CLIENT,'scopes':'a'}                  | /oauth2/scopes",
        "URL,'oauth2':{CLIENT,'origin':'http://a.test'}      | is only for queues",
        "URL,'oauth2':{CLIENT},'oidc_audience':'a'           | combined with oidc_audience",
        "URL,'oauth2':{CLIENT},'webhook_headers':{'authorization':'a'} | an Authorization header",
        "'oauth2':{CLIENT}                                   | is required with oauth2"
      })
  void saysWhatIsWrongWithAJobWithoutQuotingASecret(String fields, String expected) {
    String job = json("'delay':'1h'," + fields);
    String problem =
        assertThrows(ProblemException.class, () -> JobForm.read(job, null)).problem().toString();
    assertTrue(problem.contains(expected), problem);
    assertFalse(problem.contains("literal"), problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'oauth2':{CLIENT}                              | is required for a queue",
        "'oauth2':{CLIENT,'origin':'http://a.test/api'} | only a scheme, a host and a port"
      })
  void aQueueNeedsAnOrigin(String fields, String expected) {
    String problem =
        assertThrows(ProblemException.class, () -> QueueFields.read(json(fields), "q"))
            .problem()
            .toString();
    assertTrue(problem.contains(expected), problem);
  }
}
