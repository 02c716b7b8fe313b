package io.scheduleddb.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.web.WebOptions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrowserSettingsTest {
  private static WebOptions.Browsers read(String... flags) {
    return Configuration.of(new SettingSource(List.of(flags), Map.of())).browsers();
  }

  @Test
  void aNodeOnLoopbackServesAnyHostThatAProxyForwards() {
    assertNull(read("--http-host=127.0.0.1").hosts());
    assertNull(read("--http-allowed-hosts=*").hosts());
  }

  @Test
  void thePublicUrlAndTheNodesOwnNamesAreAlwaysAllowed() {
    WebOptions.Browsers browsers =
        read(
            "--http-allowed-hosts=A.test., *.b.test",
            "--http-allowed-origins=https://App.test:443/,http://localhost:3000",
            "--public-url=https://example.com:8443/scheduler",
            "--raft-advertise-host=n1",
            "--peers=n1.lan:8080");
    assertEquals(Set.of("a.test", "*.b.test", "example.com", "n1", "n1.lan"), browsers.hosts());
    assertEquals(
        Set.of("https://app.test", "http://localhost:3000", "https://example.com:8443"),
        browsers.origins());
  }

  @ParameterizedTest
  @CsvSource({
    "--http-allowed-hosts, https://a.test",
    "--http-allowed-hosts, a.test:8080",
    "--http-allowed-origins, a.test",
    "--http-allowed-origins, https://a.test/app",
    "--http-allowed-origins, null",
    "--tls-peer-names, a.test/b",
  })
  void anInvalidEntryIsNamed(String flag, String entry) {
    String message =
        assertThrows(InvalidSettingException.class, () -> read(flag, entry)).getMessage();
    assertTrue(
        String.valueOf(message).contains("(" + flag + "): \"" + entry + "\" must be"), message);
  }
}
