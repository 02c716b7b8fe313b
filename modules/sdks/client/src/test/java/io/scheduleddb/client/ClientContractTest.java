package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares the client's fields and codes with the server's OpenAPI file. */
class ClientContractTest {
  private static final Path CONTRACT =
      Path.of("../../web/src/main/resources/META-INF/openapi.yaml");
  private static final Pattern SCHEMA = Pattern.compile("(?ms)^    JobRequest:$(.*?)^    \\w");
  private static final Pattern FIELD = Pattern.compile("(?m)^        (\\w+):");

  private static final Map<Class<?>, Object> ARGUMENTS =
      Map.ofEntries(
          Map.entry(String.class, "{}"),
          Map.entry(String[].class, new String[] {"a"}),
          Map.entry(Object.class, "a"),
          Map.entry(NotificationRule.class, NotificationRule.to("http://a.test/")),
          Map.entry(byte[].class, new byte[1]),
          Map.entry(boolean.class, true),
          Map.entry(int.class, 1),
          Map.entry(long.class, 1L),
          Map.entry(Duration.class, Duration.ofSeconds(1)),
          Map.entry(Instant.class, Instant.EPOCH),
          Map.entry(RetryPolicy.class, new RetryPolicy()),
          Map.entry(AfterOutcome.class, AfterOutcome.ANY),
          Map.entry(MisfirePolicy.class, MisfirePolicy.SKIP),
          Map.entry(OverlapPolicy.class, OverlapPolicy.SKIP),
          Map.entry(UniqueRelease.class, UniqueRelease.STARTED),
          Map.entry(OAuth2Credentials.class, OAuth2Credentials.of("http://id.test/", "a", "a")));

  @Test
  void everyMethodSetsAFieldThatTheServerTakes() throws Exception {
    NewJob job = NewJob.in(Duration.ZERO);
    for (Method method : JobSettings.class.getDeclaredMethods()) {
      if (Modifier.isPublic(method.getModifiers())
          && !Set.of("set", "toString").contains(method.getName())) {
        Object[] arguments = new Object[method.getParameterCount()];
        for (int i = 0; i < arguments.length; i++) {
          arguments[i] = ARGUMENTS.get(method.getParameterTypes()[i]);
        }
        method.invoke(job, arguments);
      }
    }
    Set<String> unknown = new TreeSet<>(job.fields().keySet());
    assertTrue(unknown.size() >= 25, unknown::toString);
    unknown.removeAll(taken());
    assertEquals(Set.of(), unknown);
  }

  @Test
  void knowsEverySpecificProblemCode() throws IOException {
    String documented =
        Pattern.compile("The specific codes are([^.]*)")
            .matcher(Files.readString(CONTRACT).replaceAll("\\s+", " "))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    assertEquals(
        documented.strip(),
        EnumSet.complementOf(EnumSet.of(ProblemCode.OTHER)).stream()
            .map(code -> "`" + EnumNames.of(code) + "`")
            .collect(Collectors.joining(", ")));
  }

  private static Set<String> taken() throws IOException {
    MatchResult schema =
        SCHEMA.matcher(Files.readString(CONTRACT)).results().findFirst().orElseThrow();
    return FIELD
        .matcher(schema.group(1))
        .results()
        .map(field -> field.group(1))
        .collect(Collectors.toSet());
  }
}
