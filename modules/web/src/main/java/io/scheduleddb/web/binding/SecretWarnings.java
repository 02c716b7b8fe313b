package io.scheduleddb.web.binding;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.SecretService;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Collects one request's warnings about secrets that are missing or can't be used for signing.
/// These aren't errors, because a deployment may create its jobs before it stores their secrets.
/// Not thread-safe.
public final class SecretWarnings {
  private final SecretService secrets;
  private final NamespaceName namespace;
  private final Set<String> checked = new HashSet<>();
  private final Set<String> checkedForSigning = new HashSet<>();
  private final List<String> warnings = new ArrayList<>();
  private boolean hasCaughtUp;

  public SecretWarnings(SecretService secrets, NamespaceName namespace) {
    this.secrets = secrets;
    this.namespace = namespace;
  }

  /// Checks the secrets that a job refers to.
  public void check(JobDraft draft) {
    check(SecretReferences.of(draft));
  }

  /// Checks the secrets that a queue refers to.
  public void check(Queue queue) {
    check(SecretReferences.of(queue));
  }

  /// Checks the secrets that a namespace's notification rules refer to.
  public void check(JobNotifications rules) {
    check(SecretReferences.of(rules, null));
  }

  private void check(SecretReferences references) {
    for (String name : references.all()) {
      if (checked.add(name) && isMissing(name)) {
        warnings.add(
            "secret '%s' doesn't exist; calls that need it fail until you store it"
                .formatted(name));
      }
    }
    String signing = references.signing();
    if (signing != null && checkedForSigning.add(signing)) {
      String defect = secrets.signingDefect(namespace.qualify(signing));
      if (defect != null) {
        warnings.add("secret '" + signing + "' " + defect);
      }
    }
  }

  /// Returns whether the secret doesn't exist. If it is missing locally, checks again after
  /// catching up with the leader, because a new secret may not have reached this node yet.
  private boolean isMissing(String name) {
    boolean isMissing =
        isMissing(name, Consistency.LOCAL) && (hasCaughtUp || isMissing(name, Consistency.LEADER));
    hasCaughtUp |= isMissing;
    return isMissing;
  }

  private boolean isMissing(String name, Consistency consistency) {
    try {
      var _ = secrets.secret(namespace.qualify(name), consistency);
      return false;
    } catch (ProblemException e) {
      // Any other problem, such as a missing leader, must not fail the request.
      return e.problem().kind() == Problem.Kind.NOT_FOUND;
    }
  }

  /// Returns the warnings so far.
  public List<String> warnings() {
    return List.copyOf(warnings);
  }
}
