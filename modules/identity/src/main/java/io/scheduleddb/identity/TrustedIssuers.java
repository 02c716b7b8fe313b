package io.scheduleddb.identity;

import com.nimbusds.jwt.JWTClaimsSet;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.Identity;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// Selects the issuer of a token, verifies the token, and returns its identity. Thread-safe.
///
/// The provider that signs users in may also be listed as a machine issuer. In that case, the
/// machine issuer's rules are tried before the user roles.
final class TrustedIssuers {
  private final IdentityOptions options;
  private final InstantSource clock;
  private final LongSupplier nanos;
  private final Map<KeyLocation, IssuerCache> caches = new ConcurrentHashMap<>();

  private record Issuer(KeyLocation keys, Set<String> audiences, RoleMapping mapping) {}

  @FunctionalInterface
  private interface RoleMapping {
    Identity identify(JWTClaimsSet verified, Roles roles) throws InvalidTokenException;
  }

  TrustedIssuers(IdentityOptions options, InstantSource clock, LongSupplier nanos) {
    this.options = options;
    this.clock = clock;
    this.nanos = nanos;
  }

  /// @throws InvalidTokenException if the token is invalid
  /// @throws ProblemException if its issuer's keys can't be fetched
  Identity identify(String text) throws InvalidTokenException {
    UnverifiedToken token = UnverifiedToken.parse(text);
    List<Issuer> candidates = withAudience(token, withIssuer(token, all()));
    token.check(clock.instant());
    for (Issuer issuer : candidates.subList(0, candidates.size() - 1)) {
      try {
        return identify(token, issuer);
      } catch (InvalidTokenException e) {
        // The next candidate may accept the token. If none does, the last candidate's error is
        // reported.
      }
    }
    return identify(token, candidates.getLast());
  }

  private Identity identify(UnverifiedToken token, Issuer issuer) throws InvalidTokenException {
    TokenVerifier.verify(token.jwt(), cache(issuer.keys()));
    return issuer.mapping().identify(token.claims(), options.roles().get());
  }

  private static List<Issuer> withIssuer(UnverifiedToken token, List<Issuer> all)
      throws InvalidTokenException {
    List<Issuer> matching =
        all.stream().filter(each -> token.isFrom(each.keys().issuer())).toList();
    if (matching.isEmpty()) {
      List<String> actual = Claims.texts(token.claims(), "iss");
      String hint =
          actual.stream().anyMatch(issuer -> issuer.startsWith("https://sts.windows.net/"))
              ? ". This is a version 1 token of Entra ID: set requestedAccessTokenVersion to 2 in"
                  + " the application's manifest"
              : "";
      throw new InvalidTokenException(
          "its issuer (iss) is %s; expected %s%s"
              .formatted(
                  Claims.quoted(actual),
                  oneOf(all.stream().map(each -> each.keys().issuer())),
                  hint));
    }
    return matching;
  }

  private static List<Issuer> withAudience(UnverifiedToken token, List<Issuer> issuers)
      throws InvalidTokenException {
    List<String> actual = token.audiences();
    List<Issuer> matching =
        issuers.stream().filter(each -> !Collections.disjoint(each.audiences(), actual)).toList();
    if (matching.isEmpty()) {
      throw new InvalidTokenException(
          "its audience (%s) is %s; expected %s"
              .formatted(
                  token.audienceClaim(),
                  Claims.quoted(actual),
                  oneOf(issuers.stream().flatMap(each -> each.audiences().stream()))));
    }
    return matching;
  }

  private static String oneOf(Stream<String> values) {
    List<String> distinct = values.distinct().sorted().toList();
    return distinct.isEmpty()
        ? "an API key, because no issuer is configured"
        : (distinct.size() > 1 ? "one of " : "") + Claims.quoted(distinct);
  }

  private List<Issuer> all() {
    List<Issuer> all = new ArrayList<>();
    for (MachineIssuer machine : options.machines().get()) {
      all.add(new Issuer(machine.keys(), machine.audiences(), machine::identify));
    }
    OidcOptions users = options.users();
    if (users != null) {
      all.add(
          new Issuer(
              KeyLocation.discovered(users.issuer()),
              users.audiences(),
              (claims, roles) -> UserRoles.identify(claims, users.rolesClaim(), roles)));
    }
    return all;
  }

  /// Returns the cache for an issuer. Creating a new cache also drops the caches of issuers that
  /// are no longer configured.
  IssuerCache cache(KeyLocation location) {
    if (!caches.containsKey(location)) {
      caches.keySet().retainAll(all().stream().map(Issuer::keys).toList());
    }
    return caches.computeIfAbsent(
        location, _ -> new IssuerCache(location, options.network(), nanos));
  }

  /// Starts fetching the keys of all issuers.
  void prefetch() {
    all().stream()
        .map(Issuer::keys)
        .distinct()
        .map(this::cache)
        .forEach(cache -> Thread.ofVirtual().name("identity-prefetch").start(cache::prefetch));
  }
}
