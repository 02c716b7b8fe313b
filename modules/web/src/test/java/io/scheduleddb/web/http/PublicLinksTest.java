package io.scheduleddb.web.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.ServerRequestHeaders;
import io.helidon.http.WritableHeaders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PublicLinksTest {
  private static final Header LOCATION = HeaderValues.create(HeaderNames.LOCATION, "/jobs/a");

  private static ServerRequestHeaders headers(String lines) {
    WritableHeaders<?> headers = WritableHeaders.create();
    for (String line : lines.split(" / ")) {
      String[] parts = line.split(": ", 2);
      if (parts.length == 2) {
        headers.add(HeaderNames.create(parts[0]), parts[1]);
      }
    }
    return ServerRequestHeaders.create(headers);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Host: h                                                                 | /jobs/a
          X-Forwarded-Host: a.example                                             | http://a.example/jobs/a
          X-Forwarded-Host: a.example / X-Forwarded-Proto: https                  | https://a.example/jobs/a
          X-Forwarded-Host: a.example:8443 / X-Forwarded-Port: 1                  | http://a.example:8443/jobs/a
          X-Forwarded-Host: a.example / X-Forwarded-Port: 443                     | https://a.example/jobs/a
          X-Forwarded-Host: a.example / X-Forwarded-Port: 81                      | http://a.example:81/jobs/a
          X-Forwarded-Host: a.example, b / X-Forwarded-Proto: https, http         | https://a.example/jobs/a
          X-Forwarded-Host: [2001:db8::1]                                         | http://[2001:db8::1]/jobs/a
          X-Forwarded-Prefix: /api/                                               | /api/jobs/a
          X-Forwarded-Prefix: /a, /b / X-Forwarded-Host: h                        | http://h/a/b/jobs/a
          Forwarded: for=1.2.3.4;proto=https;host=a.example, for=5.6.7.8;host=b   | https://a.example/jobs/a
          Forwarded: host="a.example:8443";Proto=HTTPS / X-Forwarded-Host: other  | https://a.example:8443/jobs/a
          X-Forwarded-Proto: https                                                | /jobs/a
          X-Forwarded-Host: a.example/x                                           | /jobs/a
          X-Forwarded-Host: me@a.example                                          | /jobs/a
          X-Forwarded-Prefix: //evil.example                                      | /jobs/a
          X-Forwarded-Prefix: https://evil.example                                | /jobs/a
          """)
  void usesForwardingHeaders(String headers, String seen) {
    assertEquals(seen, new PublicLinks(null).seenBy(headers(headers), LOCATION).get());
  }

  @Test
  void prefersTheConfiguredUrl() {
    PublicLinks links = new PublicLinks("https://a.example/api");
    ServerRequestHeaders forwarded = headers("X-Forwarded-Host: other / X-Forwarded-Prefix: /x");
    assertEquals("https://a.example/api/jobs/a", links.seenBy(forwarded, LOCATION).get());
    Header next = HeaderValues.create(HeaderNames.LINK, "</jobs?cursor=A>; rel=\"next\"");
    assertEquals(
        "<https://a.example/api/jobs?cursor=A>; rel=\"next\"", links.seenBy(forwarded, next).get());
    Header other = HeaderValues.create(HeaderNames.ETAG, "\"1\"");
    assertEquals(other, links.seenBy(forwarded, other));
  }
}
