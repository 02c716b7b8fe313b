package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.api.secret.SecretMask;
import io.scheduleddb.api.secret.SecretText;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.statemachine.SecretTransitions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Inserts secrets into a call just before it is made, so that all other code sees only their
/// names. Masks the secrets in the response.
///
/// @param callSender makes the calls
/// @param signing the name of the secret that signs calls if neither the job nor its queue
///   specifies one, or null for none
public record SecretCallSender(
    CallSender callSender,
    JobStore.Reader store,
    SecretCipher cipher,
    @Nullable String signing,
    InstantSource clock)
    implements CallSender {
  @Override
  public Ongoing deliver(Delivery delivery, Caller unmasked) {
    Queue queue = queue(delivery.queue());
    Target.Http target = withOAuthOf(queue, delivery.target());
    Caller caller =
        CredentialMask.applies(target)
            ? new MaskingCaller(unmasked, text -> CredentialMask.hide(text, target))
            : unmasked;
    String signedBy = signedBy(delivery.job(), target, queue);
    if (signedBy == null && !hasSecrets(target)) {
      return callSender.deliver(delivery, caller);
    }
    NamespaceName namespace = delivery.job().namespace();
    CallSecrets secrets = new CallSecrets(name -> values(namespace.qualify(name)).getFirst());
    try {
      Target.Http filled = filled(target, secrets::take);
      List<String> keys = signedBy == null ? List.of() : values(signedBy);
      List<String> sent = secrets.taken();
      return callSender.deliver(
          delivery.with(filled, keys),
          new MaskingCaller(caller, text -> SecretMask.hide(text, sent)));
    } catch (ProblemException refusal) {
      fail(caller, refusal.problem().detail());
      return () -> {};
    }
  }

  /// Returns false if this node lacks the key for one of the job's secrets. A secret that doesn't
  /// exist is an error in the job, so this method returns true and the call fails.
  @Override
  public boolean canDeliver(Job job) {
    if (!(job.spec().target() instanceof Target.Http own)) {
      return true;
    }
    Queue queue = queue(job.spec().placement().queue());
    Target.Http target = withOAuthOf(queue, own);
    String signedBy = signedBy(job.id(), target, queue);
    if (signedBy == null && !hasSecrets(target)) {
      return true;
    }
    Set<String> names = new HashSet<>();
    var _ =
        filled(
            target,
            name -> {
              names.add(job.id().namespace().qualify(name));
              return "x";
            });
    if (signedBy != null) {
      names.add(signedBy);
    }
    return names.stream()
        .map(store.secrets()::secret)
        .allMatch(secret -> secret == null || cipher.canOpen(secret, clock.instant()));
  }

  private @Nullable Queue queue(@Nullable String name) {
    return name == null ? null : store.queues().queue(name);
  }

  private static Target.Http withOAuthOf(@Nullable Queue queue, Target.Http target) {
    return queue == null || queue.oauth() == null
        ? target
        : target.with(OAuthClient.of(target, queue));
  }

  /// Returns the name of the signing secret: the job's, the queue's or the node's, in that order.
  /// The first two belong to the job's namespace.
  private @Nullable String signedBy(JobId job, Target.Http target, @Nullable Queue queue) {
    String own = target.proof().secret();
    String secret = own != null || queue == null ? own : queue.signingSecret();
    return secret == null ? signing : job.namespace().qualify(secret);
  }

  private static boolean hasSecrets(Target.Http target) {
    for (Target.Header header : target.headers()) {
      if (SecretText.hasSecret(header.value())) {
        return true;
      }
    }
    return target.proof().oauth() != null || SecretText.hasSecret(target.url());
  }

  private static Target.Http filled(Target.Http target, UnaryOperator<String> secrets) {
    OAuthClient oauth = target.proof().oauth();
    Target.Http filled =
        target.with(
            // Encode #, because it would start the URL's fragment, which is never sent.
            SecretText.filled(target.url(), name -> secrets.apply(name).replace("#", "%23")),
            target.headers().stream()
                .map(header ->
                    new Target.Header(header.name(), SecretText.filled(header.value(), secrets)))
                .toList(),
            target.payload());
    return oauth == null
        ? filled
        : filled.with(oauth.withSecret(SecretText.filled(oauth.clientSecret(), secrets)));
  }

  /// Returns the currently valid values of a secret, newest first.
  private List<String> values(String name) {
    Secret secret = store.secrets().secret(name);
    if (secret == null) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, SecretTransitions.missing(name));
    }
    Instant now = clock.instant();
    return secret.values().stream()
        .filter(value -> value.isValid(now))
        .map(value -> cipher.open(name, value.text()))
        .distinct()
        .toList();
  }

  /// Fails a call without making it. The result is reported on the calling thread, which keeps
  /// simulations deterministic. That is safe, because the dispatcher's callback only enqueues a
  /// message.
  private void fail(Caller caller, String why) {
    Instant now = clock.instant();
    caller.ended(new Attempt.Result(now, now, 0, null, ErrorType.UNKNOWN, why, null));
  }

  /// @param mask hides the confidential values that were sent
  private record MaskingCaller(Caller caller, UnaryOperator<String> mask) implements Caller {
    @Override
    public void ended(Attempt.Result result) {
      caller.ended(hidden(result));
    }

    @Override
    public void endedElsewhere(Attempt.Result result, String node, boolean sent) {
      caller.endedElsewhere(hidden(result), node, sent);
    }

    @Override
    public void lost(String node) {
      caller.lost(node);
    }

    private Attempt.Result hidden(Attempt.Result result) {
      return new Attempt.Result(
          result.startedAt(),
          result.endedAt(),
          result.httpStatus(),
          hidden(result.excerpt()),
          result.errorType(),
          hidden(result.errorMessage()),
          result.retryAfter());
    }

    private @Nullable String hidden(@Nullable String text) {
      return text == null ? null : mask.apply(text);
    }

    @Override
    public boolean mayStart() {
      return caller.mayStart();
    }

    @Override
    public void withheld() {
      caller.withheld();
    }
  }

  @Override
  public @Nullable String rejectionReason(String url) {
    return callSender.rejectionReason(SecretText.blank(url));
  }

  @Override
  public void drain(Duration timeout) {
    callSender.drain(timeout);
  }

  @Override
  public void close() {
    callSender.close();
  }
}
