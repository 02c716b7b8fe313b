package io.scheduleddb.identity;

import com.nimbusds.jwt.JWTClaimsSet;
import io.scheduleddb.api.access.Identity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// An issuer of tokens for programs, such as a Kubernetes cluster or GitHub Actions. Strangers can
/// often get tokens from the same issuer, so a token is accepted only if a rule matches it.
///
/// @param name the name of the issuer, which the audit log puts before each token's subject
/// @param rules in order of precedence
public record MachineIssuer(
    String name, KeyLocation keys, Set<String> audiences, List<Rule> rules) {
  public MachineIssuer {
    audiences = Set.copyOf(audiences);
    rules = List.copyOf(rules);
  }

  /// Grants a role to a token if each of the given claims has an accepted value.
  ///
  /// @param claims the accepted values of each claim. A value that ends with `*` is a prefix
  public record Rule(Map<String, Set<String>> claims, String role) {
    public Rule {
      claims = Map.copyOf(claims);
    }

    boolean matches(JWTClaimsSet token) {
      return claims.entrySet().stream()
          .allMatch(claim ->
              values(token, claim.getKey()).stream()
                  .anyMatch(value -> isAccepted(value, claim.getValue())));
    }

    private static boolean isAccepted(String value, Set<String> patterns) {
      return patterns.stream()
          .anyMatch(pattern ->
              pattern.endsWith("*")
                  ? value.startsWith(pattern.substring(0, pattern.length() - 1))
                  : value.equals(pattern));
    }
  }

  private static List<String> values(JWTClaimsSet token, String claim) {
    return claim.equals("email") && Claims.hasUnverifiedEmail(token)
        ? List.of()
        : Claims.texts(token, claim);
  }

  /// Returns the identity of a verified token.
  ///
  /// @throws InvalidTokenException if no rule grants it a role
  Identity identify(JWTClaimsSet token, Roles roles) throws InvalidTokenException {
    Rule rule = rules.stream().filter(each -> each.matches(token)).findFirst().orElse(null);
    if (rule == null) {
      // The message doesn't reveal the values that the rules expect, because strangers can get
      // tokens from this issuer.
      throw new InvalidTokenException(
          "no rule of the issuer \"%s\" matches its claims: %s".formatted(name, describe(token)));
    }
    Role role = roles.named(rule.role());
    if (role == null) {
      throw new InvalidTokenException(
          "the issuer \"%s\" grants it the role \"%s\", which ROLES_FILE no longer defines"
              .formatted(name, rule.role()));
    }
    return role.grantedTo(name + ":" + Claims.printable(token.getSubject()));
  }

  /// For each claim that the rules test, lists the token's values.
  private String describe(JWTClaimsSet token) {
    return rules.stream()
        .flatMap(rule -> rule.claims().keySet().stream())
        .distinct()
        .sorted()
        .map(claim -> claim + " is " + Claims.quoted(values(token, claim)))
        .collect(Collectors.joining("; "));
  }
}
