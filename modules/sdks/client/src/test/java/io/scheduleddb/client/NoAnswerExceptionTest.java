package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.http.HttpResult;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class NoAnswerExceptionTest {
  @Test
  void onlyARefusedConnectionToTheDefaultUrlNamesTheCommandThatStartsANode() {
    assertTrue(namesCommand("http://localhost:8080", new ConnectException()));
    assertFalse(namesCommand("http://localhost:8080", new IOException()));
    assertFalse(namesCommand("http://jobs:8080", new ConnectException()));
  }

  private static boolean namesCommand(String url, IOException cause) {
    var failures = List.of(new HttpResult.Failure(URI.create(url), "failed"));
    return NoAnswerException.of(
            ApiRequest.get("/jobs"), new HttpResult.Silence(failures, 1, false, cause, null))
        .getMessage()
        .endsWith("To start a node, run \"scheduled-db\"");
  }
}
