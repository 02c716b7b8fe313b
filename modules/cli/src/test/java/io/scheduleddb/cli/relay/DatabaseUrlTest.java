package io.scheduleddb.cli.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.cli.terminal.CliException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.Driver;

class DatabaseUrlTest {
  private static Properties asTheDriverSeesIt(String text) {
    DatabaseUrl url = DatabaseUrl.parse(text, Map.of("PGPASSWORD", "from the variable"));
    Properties properties = new Properties();
    properties.putAll(url.properties());
    return Driver.parseURL("jdbc:postgresql://" + url.address(), properties);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgres://u@h/d                                  | password       | from the variable
          postgresql+psycopg://u:a+b@c:#@h/d                | password       | a+b@c:#
          jdbc:postgresql://h/d?password=a+b                | password       | a b
          postgresql://my_db:1,[::1]:2/d                    | PGPORT         | 1,2
          postgresql://h/d?channel_binding=require          | channelBinding | require
          postgresql://h/d?schema=shop                      | currentSchema  | "shop"
          postgresql://h/d?options=-c%20search_path=shop    | options        | -c search_path=shop
          postgresql://h/d?sslrootcert=system               | sslmode        | verify-full
          postgresql://h/d?sslrootcert=/ca&sslmode=require  | sslmode        | verify-ca
          """)
  void acceptsTheUrlsOfOtherDrivers(String url, String property, String expected) {
    assertEquals(expected, asTheDriverSeesIt(url).getProperty(property));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mysql://u:secret@h/d",
        "postgresql://u:secret@h",
        "postgresql://u:1/secret@h/d",
        "postgresql://u:secret%@h/d",
        "postgresql://u:secret@h/d?ssl_mode=require",
        "postgresql://h/d?password=a&secret",
        "postgresql://u:secret@/d?host=/run/postgresql",
        "postgresql://u:secret@h/d  # the shop",
        "postgresql://h/d?password=secret # the shop",
        "host=h password=secret"
      })
  void rejectsWhatItWouldMisreadWithoutShowingThePassword(String url) {
    String message = assertThrows(CliException.class, () -> asTheDriverSeesIt(url)).text();
    assertFalse(message.contains("secret"), message);
  }

  @Test
  void anyEncodedCredentialsAndDatabaseReachTheDriver() {
    Random random = new Random(1);
    for (int i = 0; i < 1_000; i++) {
      StringBuilder text = new StringBuilder();
      random.ints(1 + random.nextInt(12), ' ', 256).forEach(text::appendCodePoint);
      String encoded =
          URLEncoder.encode(text.toString(), StandardCharsets.UTF_8).replace("+", "%20");
      Properties seen = asTheDriverSeesIt("postgresql://u%1$s:p%1$s@h/d%1$s".formatted(encoded));
      assertEquals("u" + text, seen.getProperty("user"));
      assertEquals("p" + text, seen.getProperty("password"));
      assertEquals("d" + text, seen.getProperty("PGDBNAME"));
    }
  }
}
