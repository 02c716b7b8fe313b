package io.scheduleddb.consensus.ratis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class CatchUpSpaceFilterTest {
  private long applied;
  private final CatchUpSpaceFilter filter = new CatchUpSpaceFilter(() -> 9 << 20, () -> applied);

  private boolean accepts(long index, long committed) {
    LogEntryProto.Builder entry = LogEntryProto.newBuilder().setIndex(index);
    entry.getStateMachineLogEntryBuilder().setLogData(ByteString.copyFrom(new byte[1 << 20]));
    return filter.refusal(
            AppendEntriesRequestProto.newBuilder()
                .addEntries(entry)
                .setLeaderCommit(committed)
                .build())
        == null;
  }

  @Test
  void aBacklogIsAcceptedOnlyAsFarAsItCanBeApplied() {
    assertTrue(accepts(1, 9));
    assertTrue(accepts(2, 9));
    assertTrue(accepts(2, 9), "a repetition needs no further room");
    assertFalse(accepts(3, 9));
    applied = 1;
    assertTrue(accepts(3, 9));
  }

  @Test
  void newEntriesAreNeverRefused() {
    for (int index = 1; index < 9; index++) {
      assertTrue(accepts(index, index - 1));
    }
  }
}
