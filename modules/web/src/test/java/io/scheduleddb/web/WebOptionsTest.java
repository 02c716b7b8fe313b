package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.access.AccessMode;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebOptionsTest {
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1,OFF,true",
    "localhost,OFF,true",
    "::1,OFF,true",
    "0.0.0.0,OFF,false",
    "::,OFF,false",
    "192.0.2.1,OPTIONAL,false",
    "0.0.0.0,REQUIRED,true"
  })
  void onlyLoopbackAndRequiredCertificatesRestrictConnections(
      String host, AccessMode certificates, boolean restricted) throws Exception {
    var tls = new WebOptions.Tls(SSLContext.getDefault(), certificates, null, _ -> null);
    var options =
        new WebOptions(
            host,
            0,
            "n1",
            "1.2.3",
            WebOptions.Access.open(null),
            Path.of("target"),
            null,
            WebOptions.Limits.DEFAULT,
            tls,
            List::of,
            WebOptions.Browsers.DEFAULT);
    assertEquals(restricted, options.restrictsConnections());
  }
}
