package io.scheduleddb.identity;

import com.nimbusds.jwt.JWTClaimsSet;
import io.scheduleddb.api.access.Identity;
import io.scheduleddb.api.access.KeyBinding;
import java.util.List;
import java.util.Set;

/// Finds a user's role in a verified token, or explains why the token grants no role.
final class UserRoles {
  private UserRoles() {}

  /// @param claim the claim that lists roles or groups
  static Identity identify(JWTClaimsSet token, String claim, Roles roles) {
    String name = Claims.name(token);
    if (claim.equals("email") && Claims.hasUnverifiedEmail(token)) {
      // Some providers let users enter any email address, so an unverified one must not grant a
      // role.
      return without(name, "the identity provider hasn't verified their email address");
    }
    List<String> values = Claims.texts(token, claim);
    Role role = roles.of(values);
    return role == null ? without(name, reason(token, claim, values)) : role.grantedTo(name);
  }

  private static String reason(JWTClaimsSet token, String claim, List<String> values) {
    if (!values.isEmpty()) {
      return "no role is granted by the token's claim \"%s\", which is %s"
          .formatted(claim, Claims.quoted(values));
    }
    if (isOverage(token, claim)) {
      return ("they are in too many groups, so the identity provider omitted the claim \"%s\" from"
              + " the token (group overage). Use app roles, or send only the groups that are"
              + " assigned to the application")
          .formatted(claim);
    }
    return "the token has no values in the claim \"%s\" (OIDC_ROLES_CLAIM); its claims are %s"
        .formatted(claim, Claims.printable(String.join(", ", names(token))));
  }

  /// Returns whether Entra ID omitted the claim because the user is in more than 200 groups. It
  /// then sends a reference to its Graph API instead.
  private static boolean isOverage(JWTClaimsSet token, String claim) {
    return !Claims.texts(token, "_claim_names." + claim).isEmpty()
        || (claim.equals("groups") && token.getClaim("hasgroups") != null);
  }

  private static List<String> names(JWTClaimsSet token) {
    return token.getClaims().keySet().stream().sorted().toList();
  }

  private static Identity without(String name, String reason) {
    return new Identity(name, Set.of(), KeyBinding.NONE, reason);
  }
}
