package io.scheduleddb.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.access.TokenAudiences;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenAudiencesTest {
  private final TokenAudiences audiences =
      TokenAudiences.parse(
          "billing=https://pay.test, shop=https://pay.test/,*=sts,legacy=*,shop=a=b");

  @ParameterizedTest
  @CsvSource({
    "billing, https://pay.test, true, false",
    "shop, https://pay.test, true, false",
    "default, https://pay.test, false, true",
    "mail, HTTPS://PAY.test/, false, true",
    "legacy, https://pay.test, false, true",
    "legacy, anything, true, false",
    "mail, anything, false, false",
    "mail, sts, true, false",
    "shop, a=b, true, false"
  })
  void aListedAudienceIsReservedForItsNamespaces(
      String name, String audience, boolean assigned, boolean rejected) {
    NamespaceName namespace = new NamespaceName(name);
    assertEquals(assigned, audiences.isAssigned(audience, namespace));
    assertEquals(rejected, audiences.rejectionReason(audience, namespace) != null);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"https://pay.test", "billing=", "=a", "Billing=a", "a=b,", "a=https://*.test"})
  void rejectsAMalformedList(String text) {
    assertThrows(IllegalArgumentException.class, () -> TokenAudiences.parse(text));
  }
}
