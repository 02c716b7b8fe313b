package io.scheduleddb.web.http;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Replicator;
import java.time.Duration;
import java.util.concurrent.CompletionException;

/// Implements the `Scheduled-Db-Index` request header. A client sends the index from an earlier
/// response of any node, and gets a response that is at least as recent as that one.
public final class ReadYourWrites {
  public static final HeaderName INDEX = HeaderNames.create("Scheduled-Db-Index");
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private ReadYourWrites() {}

  static void await(ServerRequest request, Replicator replicator) {
    if (!request.headers().contains(INDEX)) {
      return;
    }
    try {
      replicator.reached(index(request.headers().get(INDEX).get()), TIMEOUT).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof ProblemException refusal ? refusal : e;
    }
  }

  private static long index(String text) {
    boolean digits = text.length() <= 18 && !text.isEmpty();
    if (!digits || !text.chars().allMatch(c -> c >= '0' && c <= '9')) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST,
          "the header Scheduled-Db-Index must be a whole number of at most 18 digits");
    }
    return Long.parseLong(text);
  }
}
