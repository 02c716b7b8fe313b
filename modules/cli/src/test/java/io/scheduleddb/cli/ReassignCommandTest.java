package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/// `jobs reassign`.
class ReassignCommandTest extends CommandLineTest {
  @Test
  void theFilterSelectsAndTheBodyHasTheDestination() {
    String request = "POST /jobs/bulk?handler=old&dry_run=true";
    responses.put(request, "{\"done\":15,\"refused\":0}");

    assertEquals(
        0, run("jobs", "reassign", "--handler=old", "--to-handler=new", "--dry-run"), this::err);

    assertEquals(List.of(request + " {\"action\":\"reassign\",\"handler\":\"new\"}"), requests);
    assertEquals("15 jobs would be reassigned\n", out());
  }

  @Test
  void aJobThatIsGivenByIdHasTheSameRules() {
    responses.put("POST /jobs/bulk", "{\"refusals\":[{\"detail\":\"it is a child\"}]}");

    assertEquals(1, run("jobs", "reassign", "a", "--to-queue=new"));

    assertEquals(
        List.of("POST /jobs/bulk {\"action\":\"reassign\",\"queue\":\"new\",\"ids\":[\"a\"]}"),
        requests);
    assertTrue(err().contains("job/a: it is a child"), this::err);
  }

  @Test
  void anInvalidDestinationIsNamedByItsOwnOption() {
    String problem =
        "400 {\"detail\":\"/handler must match\",\"errors\":[{\"pointer\":\"/handler\"}]}";
    responses.put("POST /jobs/bulk?handler=old&dry_run=true", problem);

    run("jobs", "reassign", "--handler=old", "--to-handler=a b", "--dry-run");

    assertTrue(err().contains("--to-handler must match"), this::err);
  }

  @Test
  void aDestinationIsRequired() {
    assertEquals(64, run("jobs", "reassign", "--handler=old"));
    assertTrue(err().contains("missing --to-handler or --to-queue"), this::err);
  }
}
