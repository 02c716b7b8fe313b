package io.scheduleddb.server.secret;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/// The result of asking another member for its keys.
sealed interface MemberKeys {
  Member member();

  record Reported(Member member, KeyReport report) implements MemberKeys {}

  /// The member runs a version that doesn't report its keys, and is assumed to have them all.
  record Unreported(Member member) implements MemberKeys {}

  record Unreachable(Member member) implements MemberKeys {}

  default boolean has(String keyId) {
    return switch (this) {
      case Reported(_, KeyReport report) -> report.keyIds().contains(keyId);
      case Unreported _ -> true;
      case Unreachable _ -> false;
    };
  }

  default boolean canDecrypt() {
    return switch (this) {
      case Reported(_, KeyReport report) -> report.canDecrypt();
      case Unreported _ -> true;
      case Unreachable _ -> false;
    };
  }

  /// Asks all other members concurrently. Blocks for up to `timeout`.
  static List<MemberKeys> ask(UUID cluster, ClusterView view, PeerLink link, Duration timeout) {
    byte[] request = cluster.toString().getBytes(StandardCharsets.US_ASCII);
    List<CompletableFuture<MemberKeys>> responses =
        view.members().stream()
            .filter(member -> !member.id().equals(view.peer()))
            .map(member -> ask(member, request, link, timeout))
            .toList();
    return responses.stream().map(CompletableFuture::join).toList();
  }

  private static CompletableFuture<MemberKeys> ask(
      Member member, byte[] request, PeerLink link, Duration timeout) {
    String address = member.httpAddress();
    if (address == null) {
      return CompletableFuture.completedFuture(new Unreported(member));
    }
    return link.send(address, PeerLink.Topic.KEYS, request, timeout)
        .thenApply(KeyReport::read)
        .<MemberKeys>thenApply(report ->
            report.peer().equals(member.id())
                ? new Reported(member, report)
                : new Unreachable(member))
        .exceptionally(failure ->
            failure.getCause() instanceof ProblemException refusal
                    && refusal.problem().kind() == Problem.Kind.NOT_FOUND
                ? new Unreported(member)
                : new Unreachable(member));
  }
}
