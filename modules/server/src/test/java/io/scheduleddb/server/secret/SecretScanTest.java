package io.scheduleddb.server.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.store.SecretStore;
import io.scheduleddb.server.credentials.SecretKeyFile;
import io.scheduleddb.server.credentials.SecretKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretScanTest implements SecretStore.Reader {
  private static final String OLD = "a".repeat(64);
  private static final String NEW = "b".repeat(64);
  private static final int SECRETS = 5 * SecretScan.PAGE_SECRETS;

  private final TreeMap<String, Secret> stored = new TreeMap<>();
  private Instant now = Instant.EPOCH;
  private int pagesRead;

  @TempDir private Path folder;
  private SecretKeys keys;
  private SecretScan scan;

  @Override
  public @Nullable Secret secret(String name) {
    return stored.get(name);
  }

  @Override
  public List<Secret> secrets(String after, int limit) {
    pagesRead++;
    return stored.tailMap(after, false).values().stream().limit(limit).toList();
  }

  @BeforeEach
  void storeWithTheOldKeyLast() throws IOException {
    keys = SecretKeyFile.in(Files.writeString(folder.resolve("keys"), OLD));
    scan = new SecretScan(this, keys, () -> now);
    put("z");
    useKeys(NEW + "\n" + OLD);
    for (int i = 0; i < SECRETS; i++) {
      put("s" + i);
    }
    scan.step();
    assertNull(scan.unreadable());
  }

  private void put(String name) {
    Secret.Sealed value = new Secret.Sealed(keys.seal(name, "value"), null);
    stored.put(name, new Secret(name, List.of(value), now, now));
  }

  private void useKeys(String lines) throws IOException {
    Files.writeString(folder.resolve("keys"), lines);
    keys.reload();
  }

  @Test
  void findsASecretAsSoonAsItsKeyIsRemoved() throws IOException {
    useKeys(NEW);
    scan.step();
    assertEquals("z", scan.unreadable());

    useKeys(NEW + "\n" + OLD);
    scan.step();
    assertNull(scan.unreadable());
  }

  @Test
  void aPreviousValueCountsUntilItsOverlapEnds() throws IOException {
    Secret secret = stored.get("z");
    stored.put("z", secret.rotated(keys.seal("z", "next"), now.plusSeconds(60), now));
    useKeys(NEW);
    scan.step();
    assertEquals("z", scan.unreadable());

    now = now.plusSeconds(60);
    scan.step();
    assertNull(scan.unreadable());
  }

  @Test
  void readsOnePageAStepAndStillFindsANewSecret() {
    stored.put("y", new Secret("y", List.of(new Secret.Sealed("0000.AA==", null)), now, now));
    pagesRead = 0;

    for (int step = 1; step <= SECRETS / SecretScan.PAGE_SECRETS + 1; step++) {
      scan.step();
      assertEquals(step, pagesRead);
    }

    assertEquals("y", scan.unreadable());
  }
}
