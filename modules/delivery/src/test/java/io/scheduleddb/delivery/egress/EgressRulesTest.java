package io.scheduleddb.delivery.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.proxy.EgressPattern;
import io.scheduleddb.delivery.egress.EgressRules.Preset;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EgressRulesTest {
  private static String verdict(EgressRules rules, String host, String address, int port) {
    return rules.rejectionReason(host, InetAddress.ofLiteral(address), port) == null
        ? "open"
        : "closed";
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "169.254.169.254",
        "100.100.100.200",
        "fd00:ec2::254",
        "fd20:ce::254",
        "fd00:c1::a9fe:a9fe",
        "fd00:a9fe:a9fe::1",
        "fe80::a9fe:a9fe",
        "169.254.42.42",
        "fd00:42::42",
        "169.254.0.23",
        "::ffff:169.254.169.254",
        "64:ff9b::169.254.169.254",
        "2002:a9fe:a9fe::",
      })
  void aMetadataAddressIsNeverCalled(String address) {
    EgressRules rules = EgressRules.of(Preset.OPEN, address + ",169.254.169.254,*", "");
    assertEquals("closed", verdict(rules, "metadata", address, 80));
    assertEquals("closed", verdict(EgressRules.OPEN, "metadata", address, 80));
  }

  @ParameterizedTest
  @CsvSource({
    "93.184.215.14, open",
    "2606:2800:21f:cb07:6820:80da:af6b:8b2c, open",
    "64:ff9b::93.184.215.14, open",
    "10.0.0.1, closed",
    "172.31.255.255, closed",
    "172.32.0.1, open",
    "192.168.1.1, closed",
    "127.0.0.1, closed",
    "100.64.0.1, closed",
    "169.254.20.10, closed",
    "0.0.0.0, closed",
    "224.0.0.1, closed",
    "::1, closed",
    "::, closed",
    "fd12:3456::1, closed",
    "fe80::1, closed",
    "ff02::1, closed",
    "::ffff:10.0.0.1, closed",
    "64:ff9b::10.0.0.1, closed",
    "2002:0a00:0001::1, closed",
    "2001:db8::1, closed",
  })
  void thePublicPresetAllowsOnlyInternetAddresses(String address, String verdict) {
    assertEquals(verdict, verdict(EgressRules.of(Preset.PUBLIC, "", ""), "a.test", address, 443));
    assertEquals("open", verdict(EgressRules.OPEN, "a.test", address, 443));
  }

  @ParameterizedTest
  @CsvSource({
    "api.local, 10.1.2.3, 443, open",
    "api.local, 10.2.2.3, 443, closed",
    "api.local, 10.1.9.9, 443, closed",
    "billing.internal, 10.2.2.3, 8443, open",
    "Billing.Internal., 10.2.2.3, 8443, open",
    "billing.internal, 10.2.2.3, 8444, closed",
    "a.b.wide.example, 10.2.2.3, 80, open",
    "wide.example, 10.2.2.3, 80, closed",
    "mail, 93.184.215.14, 25, closed",
    "mail, 93.184.215.14, 587, open",
    "six, fd00:1::7, 80, open",
    "six, fd00:2::7, 80, closed",
    "six, fd00:3::7, 81, open",
    "six, fd00:3::7, 80, closed",
  })
  void theDenyListOverridesTheAllowList(String host, String address, int port, String verdict) {
    EgressRules rules =
        EgressRules.of(
            Preset.PUBLIC,
            "10.1.0.0/16, billing.internal:8443,*.wide.example,fd00:1::/32,[fd00:3::]/32:81",
            "10.1.9.0/24, *:25");
    assertEquals(verdict, verdict(rules, host, address, port));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.0/33",
        "10.0.0",
        "a b",
        "http://a.test",
        "a.test:0",
        "a.test:70000",
        "a.*",
        "a.test/24",
        "[fd00::1",
        "10.0.0.0/8:x"
      })
  void anInvalidPatternIsRejected(String pattern) {
    assertThrows(IllegalArgumentException.class, () -> EgressRules.of(Preset.OPEN, "", pattern));
  }

  /// Compares range matching with the equivalent bit arithmetic.
  @Test
  void aRangeHoldsTheAddressesThatShareItsFirstBits() throws UnknownHostException {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    for (int i = 0; i < 5_000; i++) {
      byte[] one = new byte[random.nextBoolean() ? 4 : 16];
      random.nextBytes(one);
      int bits = one.length * 8;
      byte[] other = one.clone();
      int flipped = random.nextInt(bits);
      other[flipped / 8] ^= (byte) (0x80 >> flipped % 8);
      int prefix = random.nextInt(bits + 1);
      InetAddress network = InetAddress.getByAddress(one);
      boolean same =
          new BigInteger(1, one)
              .shiftRight(bits - prefix)
              .equals(new BigInteger(1, other).shiftRight(bits - prefix));
      EgressPattern range = EgressPattern.of(network.getHostAddress() + "/" + prefix);
      assertEquals(
          same, range.hasAddress(InetAddress.getByAddress(other), 80), "seed " + seed + range);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.0/8, 0.0.0.0, closed",
    "127.0.0.0/8, ::, closed",
    "127.0.0.0/8, ::ffff:0.0.0.0, closed",
    "127.0.0.0/8, 0, closed",
    "::1, 0.0.0.0, closed",
    "::1, ::, closed",
    "127.0.0.1:80, 0.0.0.0, closed",
    "127.0.0.1:81, 0.0.0.0, open",
    "10.0.0.0/8, 0.0.0.0, open",
  })
  void denyingLoopbackDeniesTheUnspecifiedAddresses(
      String denied, String address, String expected) {
    assertEquals(expected, verdict(EgressRules.of(Preset.OPEN, "", denied), address, address, 80));
  }

  @Test
  void anUnspecifiedAddressCannotLeadToADeniedAddressOfThisMachine() {
    var unspecified = new InetSocketAddress(InetAddress.ofLiteral("0.0.0.0"), 80);
    assertEquals(
        List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 80)),
        EgressRules.of(Preset.OPEN, "", "10.0.0.0/8").permitted("0.0.0.0", List.of(unspecified)));
  }
}
