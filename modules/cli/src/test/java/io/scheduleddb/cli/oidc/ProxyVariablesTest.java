package io.scheduleddb.cli.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.proxy.ProxyServer;
import io.scheduleddb.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyVariablesTest {
  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

  private ProxyServer proxy(String url, String proxy, String exceptions) {
    return variables(proxy, exceptions).proxy(URI.create(url));
  }

  private ProxyVariables variables(String proxy, String exceptions) {
    Terminal terminal =
        new Terminal(
            Map.of("HTTPS_PROXY", proxy, "no_proxy", exceptions),
            InputStream.nullInputStream(),
            System.out,
            new PrintStream(errors, true, StandardCharsets.UTF_8),
            ZoneOffset.UTC,
            InstantSource.system());
    return new ProxyVariables(terminal);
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
  void readsCredentials() {
    ProxyServer proxy = proxy("https://id.example.com", "http://u:p@+%40@my_proxy/", "");
    assertEquals("my_proxy:80", proxy.toString());
    assertEquals("Basic dTpwQCtA", proxy.authorization());
  }

  @ParameterizedTest
  @ValueSource(strings = {"socks5://u:hidden@p", "https://u:hidden@p", "u:hidden@p:99999"})
  void anUnsupportedProxyIsIgnoredWithOneWarningThatOmitsItsPassword(String value) {
    ProxyVariables variables = variables(value, "");
    URI url = URI.create("https://id.example.com");
    assertNull(variables.proxy(url));
    assertEquals(List.of(Proxy.NO_PROXY), variables.select(url));
    String warning = errors.toString(StandardCharsets.UTF_8);
    assertEquals(1, warning.lines().count(), warning);
    assertTrue(warning.contains("HTTPS_PROXY is ignored"), warning);
    assertFalse(warning.contains("hidden"), warning);
  }
}
