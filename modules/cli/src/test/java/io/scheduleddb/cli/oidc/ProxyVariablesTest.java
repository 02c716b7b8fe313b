package io.scheduleddb.cli.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.cli.oidc.ProxyVariables.HttpProxy;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.Terminal;
import java.io.InputStream;
import java.net.URI;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyVariablesTest {
  private static HttpProxy proxy(String url, String proxy, String exceptions) {
    Terminal terminal =
        new Terminal(
            Map.of("HTTPS_PROXY", proxy, "no_proxy", exceptions),
            InputStream.nullInputStream(),
            System.out,
            System.err,
            ZoneOffset.UTC,
            InstantSource.system());
    return new ProxyVariables(terminal).proxy(URI.create(url));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "https://id.example.com      | other.test, <local>, 10.* | true",
        "https://id.example.com      | example.com               | false",
        "https://id.example.com      | .example.com              | false",
        "https://id.example.com      | *.EXAMPLE.com             | false",
        "https://id.example.com      | ample.com                 | true",
        "https://id.example.com      | example.com:443           | false",
        "https://id.example.com:8443 | example.com:443           | true",
        "https://id.example.com      | *                         | false",
        "https://10.1.2.3            | 10.0.0.0/8                | false",
        "https://11.1.2.3            | 10.0.0.0/8                | true",
        "https://[fd00::1]           | fd00::/8                  | false",
        "https://localhost           | ''                        | false",
        "https://127.0.0.1           | ''                        | false",
        "http://id.example.com       | ''                        | false"
      })
  void decidesWhetherToUseTheProxy(String url, String exceptions, boolean proxied) {
    assertEquals(proxied, proxy(url, "proxy:3128", exceptions) != null);
  }

  @Test
  void readsCredentialsAndNeverShowsThem() {
    assertEquals(
        new HttpProxy("my_proxy", 80, "Basic dTpwQCtA"),
        proxy("https://id.example.com", "http://u:p@+%40@my_proxy/", ""));
    CliException refusal =
        assertThrows(
            CliException.class, () -> proxy("https://id.example.com", "socks5://u:hidden@p", ""));
    assertFalse(refusal.text().contains("hidden"), refusal.text());
  }
}
