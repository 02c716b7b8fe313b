package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/// The server's warnings go to standard error and don't fail the command.
class ServerWarningsTest extends CommandLineTest {
  @Test
  void printsEachWarningOnce() {
    responses.put("DELETE /secrets/crm", "{}");
    warnings.add("299 - \"used by 2 jobs (a, b)\", 299 - \"used by 1 queue (mail)\"");
    warnings.add("299 - \"used by 1 queue (mail)\"");
    warnings.add("110 proxy \"Response is stale\"");
    assertEquals(0, run("secrets", "delete", "crm"), this::err);
    assertEquals("Warning: used by 2 jobs (a, b)\nWarning: used by 1 queue (mail)\n", err());
    assertEquals("secret/crm deleted\n", out());
  }
}
