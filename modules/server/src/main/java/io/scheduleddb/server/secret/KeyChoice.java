package io.scheduleddb.server.secret;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Chooses the key that encrypts a new secret, so that the other members can decrypt it.
///
/// Of this node's keys, it chooses the one that the most members have, and the first in the file if
/// there is a tie. During a rolling key rotation, that is the old key until every node has the new
/// one. A majority of the voters must have the chosen key. A node with the wrong key therefore
/// can't store secrets, but it also can't prevent the other nodes from storing them.
///
/// @param votes whether this node votes
record KeyChoice(boolean votes, List<MemberKeys> others) {
  /// @param own the ids of this node's keys, in the order of its file; not empty
  /// @throws ProblemException if none of these keys is present on a majority of the voters
  String among(List<String> own) {
    if (!isMajority(other -> !(other instanceof MemberKeys.Unreachable))) {
      throw new ProblemException(
          Problem.Kind.UNAVAILABLE,
          "the secret was not stored: can't compare SECRETS_KEY_FILE with %s; retry later"
              .formatted(names(MemberKeys.Unreachable.class::isInstance)));
    }
    String chosen =
        own.stream()
            .filter(id -> isMajority(other -> other.has(id)))
            .reduce((first, next) -> holders(next) > holders(first) ? next : first)
            .orElseThrow(() -> unshared(own.getFirst()));
    if (!chosen.equals(own.getFirst())) {
      Event.of("secret-key-not-shared")
          .with("key", own.getFirst())
          .with("missing_on", names(other -> !other.has(own.getFirst())))
          .warn(
              "a secret is encrypted with an older key; store it again once all nodes have the new one");
    }
    return chosen;
  }

  private ProblemException unshared(String key) {
    return new ProblemException(
        Problem.Kind.CONFLICT,
        "the secret was not stored: key %s is missing on %s; SECRETS_KEY_FILE must be the same on all nodes"
            .formatted(key, names(other -> !other.has(key))));
  }

  private long holders(String keyId) {
    return others.stream().filter(other -> other.has(keyId)).count();
  }

  /// Returns whether this node and the matching members are a majority of the voters.
  private boolean isMajority(Predicate<MemberKeys> matches) {
    List<MemberKeys> voters = others.stream().filter(other -> other.member().votes()).toList();
    int self = votes ? 1 : 0;
    return 2 * (self + voters.stream().filter(matches).count()) > self + voters.size();
  }

  private String names(Predicate<MemberKeys> matches) {
    return others.stream()
        .filter(matches)
        .map(other -> other.member().node())
        .collect(Collectors.joining(", "));
  }
}
