package io.scheduleddb.cli.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.cli.terminal.CliException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.Driver;

class DatabaseUrlTest {
  private static Properties asTheDriverSeesIt(String text) {
    return asTheDriverSeesIt(text, Map.of("PGPASSWORD", "from the variable"));
  }

  private static Properties asTheDriverSeesIt(String text, Map<String, String> environment) {
    DatabaseUrl url = DatabaseUrl.parse(text, environment);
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
          postgis://h/d?conn_max_age=60&keepalives=1        | PGDBNAME       | d
          postgres://h/d?statement_timeout=5&query_timeout=5 | PGDBNAME      | d
          postgresql+asyncpg://h/d?ssl=require              | sslmode        | require
          postgresql+psycopg2://u@/d?host=a:1&host=b:2      | PGHOST         | a,b
          postgresql+psycopg://u@/d?host=a,b&port=1,2       | PGPORT         | 1,2
          postgresql://h/d?sslmode=no-verify                | sslmode        | require
          postgresql://h/d?sslaccept=strict&sslcert=/ca     | sslrootcert    | /ca
          postgresql://h/d?sslidentity=/me.p12              | sslkey         | /me.p12
          jdbc:postgresql://h/d?ssl=true&sslmode=require    | sslmode        | require
          postgres://postgres.ref@h:6543/d?supa=base-pooler.x&pgbouncer=true | user | postgres.ref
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
        "postgresql://u:secret@h:65536/d",
        "postgresql://u:secret@h:0/d",
        "postgresql://u:secret@/d",
        "postgresql://u:secret@/d?host=a,b,c&port=1,2",
        "postgresql://u:secret@h/d?sslmode=required",
        "postgresql://u:secret@h/d?ssl=yes",
        "postgresql://u:secret@h/d?sslaccept=Strict",
        "postgresql://u:secret@h/d?sslcrl=/revoked.pem",
        "postgresql://u:secret@h/d?ssl_min_protocol_version=TLSv1.3",
        "postgresql://u:secret@h/d?channel_binding=true",
        "postgresql://u:secret@h/d?connect_timeout=5s",
        "postgresql://u:secret@h/d?targetServerType=leader",
        "postgresql://u:secret@h/d?target_session_attrs=standby",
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

  @Test
  void noCombinationOfParametersWeakensTlsOrChangesTheAddress() {
    List<String> modes =
        List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full");
    List<String> others =
        List.of(
            "pgbouncer=true",
            "connection_limit=1",
            "supa=base-pooler.x",
            "keepalives_idle=30",
            "CONN_MAX_AGE=600",
            "prepared_statement_cache_size=0",
            "gssencmode=disable",
            "sslrootcert=/ca",
            "sslaccept=accept_invalid_certs",
            "ssl=false",
            "sslmode=");
    Random random = new Random(2);
    for (int i = 0; i < 5_000; i++) {
      // Maps each parameter to the weakest mode that honors it.
      Map<String, String> demands = new TreeMap<>();
      String mode = pick(random, modes);
      switch (random.nextInt(5)) {
        case 0 -> demands.put("sslmode=" + mode, mode);
        case 1 -> demands.put("ssl=" + mode, mode);
        case 2 -> demands.put("ssl=" + pick(random, List.of("true", "1", "")), "verify-full");
        case 3 ->
            demands.putAll(Map.of("sslaccept=strict", "verify-full", "sslmode=prefer", "prefer"));
        default -> demands.putAll(Map.of("ssl=" + mode, mode, "sslmode=no-verify", "require"));
      }
      List<String> query = new ArrayList<>(demands.keySet());
      for (String other : others) {
        String name = other.substring(0, other.indexOf('=') + 1);
        if (random.nextBoolean() && query.stream().noneMatch(each -> each.startsWith(name))) {
          query.add(other);
        }
      }
      Collections.shuffle(query, random);
      String scheme = pick(random, List.of("postgres", "postgis", "postgresql+asyncpg", "psql"));
      String url = scheme + "://u:p@a:1,b:2/d?" + String.join("&", query);
      Properties seen = asTheDriverSeesIt(url, Map.of("PGSSLMODE", pick(random, modes)));
      int strictness = modes.indexOf(seen.getProperty("sslmode"));
      demands.values().forEach(each -> assertTrue(strictness >= modes.indexOf(each), url));
      assertEquals(
          List.of("u", "p", "a,b", "1,2", "d", "primary"),
          Stream.of("user", "password", "PGHOST", "PGPORT", "PGDBNAME", "targetServerType")
              .map(seen::getProperty)
              .toList(),
          url);
    }
  }

  private static String pick(Random random, List<String> values) {
    return values.get(random.nextInt(values.size()));
  }
}
