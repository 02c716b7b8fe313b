package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.Reply;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.logfile.GroupDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
@Tag("extended")
class ConfigurationFileTest {
  @TempDir Path directory;
  private final CountingStateMachine machine = new CountingStateMachine();
  private GroupDirectory group;

  @BeforeEach
  void locateTheFiles() {
    group = GroupDirectory.of(TestNodes.options(directory, ConsensusOptions.Limits.DEFAULT));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "00000000", "ffffffffffffffffffffffff"})
  void aNodeWithADamagedFileTakesTheMembersFromItsLog(String content) throws Exception {
    startAndSubmit(1);
    Files.write(group.configurationFile(), HexFormat.of().parseHex(content));

    startAndSubmit(2);

    assertEquals(List.of(TestNodes.numbered(1), TestNodes.numbered(2)), machine.applications());
    assertTrue(group.isAlone(), "the file is written again");
  }

  @Test
  void anIntactFileIsKept() throws Exception {
    startAndSubmit(1);

    group.discardDamagedConfiguration();

    assertTrue(group.isAlone());
  }

  @Test
  void aMemberWithoutALogDoesNotBecomeBlank() throws Exception {
    Files.createDirectories(group.current());
    Files.write(group.configurationFile(), new byte[4]);

    group.discardDamagedConfiguration();

    assertFalse(group.isBlank());
  }

  private void startAndSubmit(long number) throws Exception {
    try (RatisReplicator replicator = TestNodes.startLeading(directory, machine)) {
      assertEquals(new Reply.Done(), replicator.submit(TestNodes.numbered(number)).get());
    }
  }
}
