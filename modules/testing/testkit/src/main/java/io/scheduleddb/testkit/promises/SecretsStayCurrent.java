package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.secret.SecretText;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCipher;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A call carries the value that the secret had when the call started. It is signed with that
/// value, and with each earlier value whose rotation overlap hasn't ended. A secret's value never
/// appears in the execution history.
final class SecretsStayCurrent extends Promise {
  private static final SimulatedCipher CIPHER = new SimulatedCipher();

  /// For each secret and log index, the secret's values after that entry was applied, newest first.
  /// The list is empty after a deletion.
  private final Map<String, NavigableMap<Long, List<Value>>> secrets = new HashMap<>();

  private final Map<Start, Wanted> wanted = new HashMap<>();
  private final Set<String> plaintexts = new HashSet<>();
  private long newest = -1;

  private record Value(String text, Instant until) {}

  private record Start(JobId job, Instant due, long fence) {
    Start(SeenCall call) {
      this(call.delivery().job(), call.due(), call.delivery().fence());
    }
  }

  private record Wanted(
      @Nullable String header, List<String> signing, @Nullable String clientSecret) {}

  @Override
  void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    if (entry.position().index() <= newest) {
      return;
    }
    newest = entry.position().index();
    for (int i = 0; i < replies.size(); i++) {
      Reply reply = replies.get(i);
      switch (entry.commands().get(i)) {
        case CredentialCommand.PutSecret put when reply instanceof Reply.SecretStored stored ->
            rotate(put, stored.created(), entry.time());
        case CredentialCommand.DeleteSecret(String name) -> versions(name).put(newest, List.of());
        case ExecutionCommand.RecordAttempt record -> {
          String excerpt = record.attempt().result().excerpt();
          check(excerpt == null || !plaintexts.contains(excerpt), "a secret is logged", record);
        }
        default -> {}
      }
    }
  }

  private void rotate(CredentialCommand.PutSecret put, boolean created, Instant now) {
    String text = CIPHER.open(put.name(), put.sealed());
    plaintexts.add(text);
    List<Value> values = new ArrayList<>(List.of(new Value(text, Instant.MAX)));
    for (Value old : created ? List.<Value>of() : values(put.name(), newest)) {
      Instant until = old.until.isBefore(put.until()) ? old.until : put.until();
      if (until.isAfter(now) && values.size() < Secret.MAX_VALUES) {
        values.add(new Value(old.text, until));
      }
    }
    versions(put.name()).put(newest, values);
  }

  private NavigableMap<Long, List<Value>> versions(String name) {
    return secrets.computeIfAbsent(name, _ -> new TreeMap<>(Map.of(-1L, List.of())));
  }

  private List<Value> values(String name, long index) {
    return Objects.requireNonNull(versions(name).floorEntry(index)).getValue();
  }

  @Override
  void startedOn(SimulatedNode node, SeenCall call, JobHistory history) {
    String header = SimulatedCallSender.echoed(call.delivery());
    String signedBy = call.delivery().target().proof().secret();
    if (header != null) {
      // If the secret is missing, the call must not be made. Expect an empty string, which matches
      // no call.
      header =
          SecretText.filled(
              header, name -> valid(name, node, call).stream().findFirst().orElse(""));
    }
    List<String> signing = signedBy == null ? List.of() : valid(signedBy, node, call);
    String clientSecret = clientSecret(call);
    if (clientSecret != null) {
      clientSecret =
          SecretText.filled(
              clientSecret, name -> valid(name, node, call).stream().findFirst().orElse(""));
    }
    wanted.put(new Start(call), new Wanted(header, signing, clientSecret));
  }

  private static @Nullable String clientSecret(SeenCall call) {
    OAuthClient oauth = call.delivery().target().proof().oauth();
    return oauth == null ? null : oauth.clientSecret();
  }

  private List<String> valid(String name, SimulatedNode leader, SeenCall call) {
    return values(call.delivery().job().namespace().qualify(name), leader.applied()).stream()
        .filter(value -> value.until.isAfter(call.clock()))
        .map(Value::text)
        .toList();
  }

  @Override
  void arrived(SeenCall call, JobHistory history) {
    Wanted sent =
        new Wanted(
            SimulatedCallSender.echoed(call.delivery()),
            call.delivery().signing(),
            clientSecret(call));
    Wanted expected = wanted.get(new Start(call));
    check(sent.equals(expected), "the call has the wrong secret values", sent, expected, call);
    boolean signs = call.delivery().target().proof().secret() != null;
    check(!signs || !sent.signing.isEmpty(), "the call isn't signed", call);
  }
}
