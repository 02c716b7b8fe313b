package io.scheduleddb.api.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class UrlMaskTest {
  @Test
  void credentialsInQueriesAndPathsAreMasked() {
    Map.of(
            "https://a.test/x?api_key=abc&page=2&sig=a%2Fb",
                "https://a.test/x?api_key=********&page=2&sig=********",
            "https://a.test/services/T01/B02/aBcDeFgHiJkLmNoPqRsTuVwX",
                "https://a.test/services/T01/B02/********",
            "https://a.test/bot123456:ABC-DEF1234ghIkl-zyx57W2v1u/send",
                "https://a.test/********/send",
            "https://a.test/h?k=0123456789abcdef0123456789abcdef&code=x",
                "https://a.test/h?k=********&code=********",
            "https://a.test/h?token=abc{secret:t}", "https://a.test/h?token=********")
        .forEach((url, masked) -> assertEquals(masked, UrlMask.of(url)));
  }

  @Test
  void ordinaryUrlsAndSecretReferencesAreUnchanged() {
    for (String url :
        List.of(
            "http://Billing-Service.Example.Internal:8080",
            "https://a.test/orders/123e4567-e89b-12d3-a456-426614174000/send-the-monthly-invoice/",
            "https://a.test/{secret:path}?token={secret:t}&postcode=1&key=&&flag",
            "https://a.test/?")) {
      assertEquals(url, UrlMask.of(url));
    }
  }
}
