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
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares the fields that the client sets with the server's OpenAPI file. */
class ClientContractTest {
  private static final Path CONTRACT = Path.of("../web/src/main/resources/META-INF/openapi.yaml");
  private static final Pattern SCHEMA = Pattern.compile("(?ms)^    JobRequest:$(.*?)^    \\w");
  private static final Pattern FIELD = Pattern.compile("(?m)^        (\\w+):");

  private static final Map<Class<?>, Object> ARGUMENTS =
      Map.of(
          String.class,
          "{}",
          String[].class,
          new String[] {"a"},
          Object.class,
          "a",
          int.class,
          1,
          long.class,
          1L,
          Duration.class,
          Duration.ofSeconds(1),
          Instant.class,
          Instant.EPOCH,
          RetryPolicy.class,
          new RetryPolicy(),
          MisfirePolicy.class,
          MisfirePolicy.SKIP,
          OverlapPolicy.class,
          OverlapPolicy.SKIP);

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
