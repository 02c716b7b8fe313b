package io.scheduleddb.cli.importer;

import static io.scheduleddb.cli.importer.Imports.assertJob;
import static io.scheduleddb.cli.importer.Imports.assertMentions;
import static io.scheduleddb.cli.importer.Imports.only;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.cli.importer.entry.ImportedJob;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks which `curl` and `wget` commands become calls, and that those send the same request.
class HttpCommandTest {
  private static ImportedJob read(String command) {
    return only(CrontabImporterTest.read("TOKEN=s3cret", "@daily " + command));
  }

  @Test
  void aCompactJsonBodyIsThePayload() {
    String expected = "{webhook_method: POST, webhook_body: raw, payload: {report: daily}}";
    assertJob(
        expected,
        read("curl -H 'Content-Type: application/json' -d '{\"report\":\"daily\"}' http://a/"));
    assertJob(expected, read("curl --json \"{\\\"report\\\":\\\"daily\\\"}\" http://a/"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{\"a\": 1}", "{broken", "\"text\"", "{\"a\":1,\"a\":2}", "[\"\\u00e9\"]"})
  void anyOtherJsonBodyKeepsItsBytes(String body) {
    String encoded =
        read("curl --json '" + body + "' http://a/").toJson().getString("payload_base64");
    assertEquals(body, new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          curl -s http://a/b?x=1\\&y=2 >> /dev/null       | webhook_url: http://a/b?x=1&y=2
          curl example.com/cron.php?x=1 &>/dev/null # why | webhook_url: http://example.com/cron.php?x=1
          curl -G -d a=1 --data-urlencode 'b=x y' http://a/ | {webhook_url: 'http://a/?a=1&b=x+y', payload: null}
          curl -d a=1 -d b=2 http://a/                    | {webhook_method: POST, payload: a=1&b=2}
          curl -XPOST http://a/                           | {webhook_body: raw, payload: null}
          curl -A probe/1 -k http://a/                    | webhook_headers: {User-Agent: probe/1}
          curl -H "X-Key: $TOKEN" http://a/               | webhook_headers: {X-Key: s3cret}
          curl https://bob:p\\%40ss@a                     | {webhook_url: 'https://a', webhook_headers: {Authorization: Basic Ym9iOnBAc3M=}}
          curl -m 10 --retry 3 --retry-delay 5 http://a/  | {timeout: 10s, retry: {max_attempts: 4, initial_backoff: 5s, max_backoff: 5s}}
          wget -qO- http://a/                             | {timeout: 15m, retry: {max_attempts: 20, on: [timeout]}}
          wget -nv -t 1 --spider http://a/                | {webhook_method: HEAD, retry: {max_attempts: 1}}
          """)
  void optionsBecomeFields(String command, String expected) {
    assertNull(read(command).command());
    assertJob(expected, read(command));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "curl http://a/ >> /var/log/a.log",
        "curl http://a/ | sh",
        "curl http://a/?x=1&y=2",
        "curl http://a/ http://b/",
        "curl http://a/[1-3]",
        "curl -o page.html http://a/",
        "curl -d @body.json http://a/",
        "curl -k https://a/",
        "curl --cert client.pem https://a/",
        "curl -H 'Host: other' http://a/",
        "curl -H 'X-Key: {secret:billing}' http://a/",
        "curl -X PURGE http://a/",
        "curl ftp://a/file",
        "curl -X GET -d a=1 http://a/",
        "curl http://999.1.1.1/",
        "curl http://a-/",
        "curl -g http://[1]/",
        "wget -r http://a/"
      })
  void whatAJobCannotDoStaysACommand(String command) {
    assertEquals(command, read(command).command().getString("run"));
  }

  @Test
  void aProxyVariableKeepsTheCallOnItsMachine() {
    assertNotNull(
        only(CrontabImporterTest.read("https_proxy=http://p:3128", "@daily curl https://a/"))
            .command());
  }

  @Test
  void differencesAreNoted() {
    assertMentions("redirects are not followed", read("wget -qO- http://a/").notes());
    assertMentions("redirects are not followed", read("curl -L http://a/").notes());
    assertMentions("saved the response to a file", read("wget http://a/").notes());
    assertMentions("localhost now means the node", read("curl http://localhost/cron.php").notes());
    assertMentions("[::1] now means the node", read("curl -g http://[::1]:8080/").notes());
    assertEquals(List.of(), read("curl http://10.0.0.255/").notes());
    assertNull(read("curl http://10.0.0.255/").command());
  }
}
