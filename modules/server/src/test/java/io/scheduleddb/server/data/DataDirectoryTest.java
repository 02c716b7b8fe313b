package io.scheduleddb.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.SettingSource;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
  @TempDir Path directory;

  private Configuration with(String... flags) {
    Map<String, String> environment = Map.of("DATA_DIR", directory.toString(), "NODE_ID", "n1");
    return Configuration.of(new SettingSource(List.of(flags), environment));
  }

  @Test
  void isHeldByOneProcess() {
    DataDirectory held = DataDirectory.open(with());
    assertThrows(InvalidSettingException.class, () -> DataDirectory.open(with()));
    held.close();
    DataDirectory.open(with()).close();
  }

  /// Jobs can have passwords in their headers.
  @Test
  void aNewDirectoryIsAccessibleToItsOwnerOnly() throws Exception {
    Path made = directory.resolve("srv/data");
    DataDirectory.open(with("--data-dir=" + made)).close();
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(made)));
    Files.setPosixFilePermissions(made, PosixFilePermissions.fromString("rwxr-x---"));
    DataDirectory.open(with("--data-dir=" + made)).close();
    assertEquals("rwxr-x---", PosixFilePermissions.toString(Files.getPosixFilePermissions(made)));
  }

  @Test
  void rejectsChangesToSettingsThatTheFirstStartFixed() {
    DataDirectory.open(with()).close();
    for (String flag : List.of("--slot-gap=20s", "--node-id=n2", "--cluster-name=other")) {
      String message =
          String.valueOf(
              assertThrows(InvalidSettingException.class, () -> DataDirectory.open(with(flag)))
                  .getMessage());
      assertTrue(
          message.contains(flag.substring(flag.indexOf('=') + 1)) || flag.contains("20s"), message);
      assertTrue(message.contains(directory.toString()), message);
      assertTrue(message.endsWith("set NODE_ID=n1") || !flag.contains("node-id"), message);
    }
    DataDirectory.open(with("--slot-gap=PT10S")).close();
  }

  @Test
  void refusesAnotherFormat() throws Exception {
    DataDirectory.open(with()).close();
    Path file = directory.resolve("node.properties");
    Files.writeString(file, Files.readString(file).replace("format=2", "format=3"));
    assertTrue(refusal().contains("has format 3"), refusal());
  }

  @Test
  void refusesDataWithoutNodeProperties() throws Exception {
    DataDirectory.open(with()).close();
    Path file = directory.resolve("node.properties");
    for (String damaged : List.of("", "format=2", "format=\\u00zz")) {
      Files.writeString(file, damaged);
      assertTrue(refusal().contains(file + " is damaged"), refusal());
    }
    Files.delete(file);
    Files.createDirectory(directory.resolve("raft"));
    assertTrue(refusal().contains(file + " is missing"), refusal());
  }

  @Test
  void generatesAPeerIdAndKeepsIt() {
    DataDirectory first = DataDirectory.open(with());
    String peer = first.peer();
    first.close();
    assertTrue(peer.matches("n1~[0-9a-f]{8}"), peer);
    assertEquals(MembershipState.NEW, first.standing().standing());
    DataDirectory again = DataDirectory.open(with());
    assertEquals(peer, again.peer());
    again.close();
  }

  @Test
  void persistsTheMembershipState() {
    DataDirectory first = DataDirectory.open(with());
    UUID cluster = UUID.randomUUID();
    for (MembershipState state :
        List.of(
            new MembershipState("n2~x", null, false, 0, false, false),
            new MembershipState(null, cluster, true, 3, false, false),
            new MembershipState("n1~y", cluster, false, 0, true, true))) {
      Thread.currentThread().interrupt();
      first.standing().store(state);
      assertTrue(Thread.interrupted(), "an interrupt must neither stop it nor get lost");
      first.close();
      first = DataDirectory.open(with());
      assertEquals(state, first.standing().standing());
    }
    first.close();
  }

  @Test
  void onlyTheFounderOfAnEmptyClusterHasAFoundingTime() {
    long start = Instant.now().getEpochSecond();
    long founded;
    try (DataDirectory opened = DataDirectory.open(with())) {
      opened.standing().update(state -> state.founding(UUID.randomUUID(), 3));
      founded = opened.standing().foundedSeconds();
      assertTrue(founded >= start, "founded at " + founded);
    }
    try (DataDirectory opened = DataDirectory.open(with())) {
      MembershipStateFile file = opened.standing();
      file.update(MembershipState::asMember);
      assertEquals(founded, file.foundedSeconds());
      file.store(MembershipState.alone(UUID.randomUUID()));
      assertEquals(0, file.foundedSeconds());
      file.store(MembershipState.NEW.joining(UUID.randomUUID()));
      assertEquals(0, file.foundedSeconds());
    }
  }

  @Test
  void aStartFollowsACrashUnlessTheShutdownClearedTheMark() {
    Path database = directory.resolve("scheduled.db");
    assertFalse(new RunningMark(database).followsCrash());
    RunningMark second = new RunningMark(database);
    assertTrue(second.followsCrash());
    second.clear();
    assertFalse(new RunningMark(database).followsCrash());
  }

  /// A node that is scaled down detects its removal on two threads at nearly the same time.
  @Test
  void keepsChangesThatAreMadeAtTheSameTime() throws Exception {
    MembershipState member = MembershipState.NEW.founding(UUID.randomUUID(), 3).asMember();
    try (DataDirectory opened = DataDirectory.open(with());
        ExecutorService threads = Executors.newFixedThreadPool(2)) {
      MembershipStateFile file = opened.standing();
      for (int round = 0; round < 20; round++) {
        file.store(member);
        Future<?> one = threads.submit(() -> file.update(MembershipState::asRemoved));
        Future<?> other = threads.submit(() -> file.update(MembershipState::accompanied));
        one.get();
        other.get();
        assertEquals(member.asRemoved().accompanied(), file.standing());
      }
    }
  }

  @Test
  void aDirectoryOfTheFirstVersionIsAClusterOfOne() throws Exception {
    DataDirectory.open(with()).close();
    Path file = directory.resolve("node.properties");
    String old =
        Files.readString(file).replace("format=2", "format=1").replaceAll("PEER_ID=.*\n", "");
    Files.writeString(file, old);
    DataDirectory opened = DataDirectory.open(with());
    assertEquals("n1", opened.peer());
    assertEquals(
        MembershipState.alone(ConsensusOptions.clusterNamed("scheduled-db")),
        opened.standing().standing());
    opened.close();
  }

  @Test
  void aMemberStartsWithItsLogOnly() throws Exception {
    UUID cluster = UUID.randomUUID();
    try (DataDirectory opened = DataDirectory.open(with())) {
      opened.requireLog();
      opened.standing().store(new MembershipState(null, cluster, false, 0, false, false));
      opened.requireLog();
      opened.standing().store(new MembershipState(null, cluster, false, 0, true, false));
      Path log = opened.raft().resolve(cluster.toString());
      InvalidSettingException refused =
          assertThrows(InvalidSettingException.class, opened::requireLog);
      assertTrue(String.valueOf(refused.getMessage()).contains(log + " is missing"));
      Files.createDirectories(log);
      opened.requireLog();
    }
  }

  @Test
  void aFounderNeedsItsLogBeforeItIsConfirmedAsAMember() throws Exception {
    UUID cluster = UUID.randomUUID();
    try (DataDirectory opened = DataDirectory.open(with())) {
      opened.standing().store(MembershipState.NEW.founding(cluster, 3));
      opened.standing().markLogStarted();
    }
    try (DataDirectory opened = DataDirectory.open(with())) {
      opened.standing().update(MembershipState::accompanied);
    }
    try (DataDirectory opened = DataDirectory.open(with())) {
      assertThrows(InvalidSettingException.class, opened::requireLog);
      Files.createDirectories(opened.raft().resolve(cluster.toString()));
      opened.requireLog();
    }
  }

  /// A node that was removed from its cluster can start over on the same disk.
  @Test
  void anEmptiedDirectoryStartsANewNode() throws Exception {
    String before;
    try (DataDirectory opened = DataDirectory.open(with())) {
      before = opened.peer();
      opened.standing().store(new MembershipState(null, UUID.randomUUID(), false, 0, true, true));
      for (Path file : List.of(opened.raft().resolve("c/log"), opened.database())) {
        Files.createDirectories(file.getParent());
        Files.createFile(file);
      }
      opened.empty();
    }
    try (Stream<Path> left = Files.list(directory)) {
      assertEquals(List.of(directory.resolve("lock")), left.toList());
    }
    try (DataDirectory again = DataDirectory.open(with())) {
      assertEquals(MembershipState.NEW, again.standing().standing());
      assertNotEquals(before, again.peer());
    }
  }

  private String refusal() {
    return String.valueOf(
        assertThrows(InvalidSettingException.class, () -> DataDirectory.open(with())).getMessage());
  }

  @Test
  void reportsAnUnwritableDirectory() throws Exception {
    Path file = Files.createFile(directory.resolve("file"));
    Configuration configuration =
        Configuration.of(new SettingSource(List.of("--data-dir", file + "/x"), Map.of()));
    assertTrue(
        String.valueOf(
                assertThrows(UncheckedIOException.class, () -> DataDirectory.open(configuration))
                    .getMessage())
            .contains("DATA_DIR"));
  }
}
