package io.scheduleddb.api.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.QueueCommand.DeleteQueue;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class CommandTypeTest {
  private static final List<UnaryOperator<CommandType.Builder<DeleteQueue>>> PROPERTIES =
      List.of(
          type -> type.write((out, it) -> out.text(1, it.name())),
          type -> type.read(in -> new DeleteQueue(in.text(1))),
          type -> type.auditSubject(DeleteQueue::name),
          CommandType.Builder::takesNoLock,
          CommandType.Builder::exemptFromStorageLimits,
          CommandType.Builder::advancesNoJob);

  private static CommandType.Builder<DeleteQueue> without(int omitted) {
    CommandType.Builder<DeleteQueue> type = CommandType.define(51, DeleteQueue.class);
    for (int i = 0; i < PROPERTIES.size(); i++) {
      type = i == omitted ? type : PROPERTIES.get(i).apply(type);
    }
    return type;
  }

  @Test
  void rejectsADefinitionThatOmitsAnyProperty() {
    assertNotNull(without(-1).build());
    for (int i = 0; i < PROPERTIES.size(); i++) {
      assertThrows(RuntimeException.class, without(i)::build, "property " + i);
    }
  }

  @Test
  void rejectsStorageLimitsThatTheStateMachineWouldNotCheck() {
    assertThrows(RuntimeException.class, without(-1).stores(_ -> 0)::build);
  }

  @Test
  void anEnvelopeHasThePropertiesOfItsCommand() {
    JobId id = new JobId("a");
    Command sent =
        Envelope.calendarChecked(
            7, Envelope.conditional(id, new Precondition.Present(), new JobCommand.DeleteJob(id)));

    assertEquals(new CommandLock.OfJob(id), sent.lock());
    assertEquals("a", sent.auditSubject());
    assertEquals(sent.unwrapped().weight(), sent.weight());
  }
}
