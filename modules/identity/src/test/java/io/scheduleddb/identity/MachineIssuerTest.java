package io.scheduleddb.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.Identity;
import io.scheduleddb.api.access.IdentityProvider;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.identity.FakeIssuer.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Uses tokens with the claims of Kubernetes service accounts and of GitHub Actions.
class MachineIssuerTest {
  private static final Roles ROLES =
      RolesFileParser.parse(
          """
          {"billing": {"members": [], "scopes": ["read", "write"], "namespaces": ["billing"]}}
          """);

  private static final String MAIN = "repo:acme/billing:ref:refs/heads/main";

  private final FakeIssuer machines = new FakeIssuer();
  private final FakeIssuer company = new FakeIssuer();
  @TempDir private Path folder;

  @AfterEach
  void stop() {
    machines.close();
    company.close();
  }

  private IdentityProvider provider(FakeIssuer issuer, String fields) {
    String json =
        "{'ci': {'issuer': '%s', 'audience': 'scheduled-db', %s}}".formatted(issuer.url(), fields);
    List<MachineIssuer> parsed = IssuersFileParser.parse(json.replace('\'', '"'), ROLES);
    return new OidcIdentityProvider(
        new IdentityOptions(
            FakeIssuer.users(company.url(), "roles"),
            () -> parsed,
            () -> ROLES,
            FakeIssuer.Network.DIRECT),
        () -> FakeIssuer.NOW,
        System::nanoTime);
  }

  @Test
  void theFirstRuleThatMatchesInAllClaimsGrantsItsRole() {
    machines.discovery.keySet().removeAll(Set.of("authorization_endpoint", "token_endpoint"));
    IdentityProvider provider =
        provider(
            machines,
            """
            'rules': [
              {'claims': {'repository_id': '74', 'ref': 'refs/heads/main'}, 'role': 'billing'},
              {'claims': {'sub': ['repo:acme/shop:*', 'repo:acme/billing:*']}, 'role': 'viewer'}]
            """);
    Identity main =
        provider.identify(
            machines.token("sub", MAIN, "repository_id", "74", "ref", "refs/heads/main"));
    assertEquals("ci:" + MAIN, main.name());
    assertEquals(Set.of("billing"), main.binding().namespaces());
    String pullRequest =
        machines.token(
            "sub",
            "repo:acme/billing:pull_request",
            "repository_id",
            "74",
            "ref",
            "refs/pull/1/merge");
    assertEquals(Set.of(Scope.READ), provider.identify(pullRequest).scopes());

    String stranger = machines.token("sub", "repo:acme/billing2:pull_request", "roles", "admin");
    assertNull(provider.identify(stranger));
    assertEquals(
        "no rule of the issuer \"ci\" matches its claims: ref is missing; repository_id is missing;"
            + " sub is \"repo:acme/billing2:pull_request\"",
        provider.rejectionReason(stranger));
  }

  @Test
  void oneIssuersKeyDoesNotSignForAnother() {
    IdentityProvider provider =
        provider(machines, "'rules': [{'claims': {'sub': 'anna'}, 'role': 'admin'}]");
    assertNull(provider.identify(company.token("iss", machines.url())));
    assertNull(provider.identify(machines.token("iss", company.url(), "roles", "admin")));
    assertEquals(Set.of(), provider.identify(company.token("roles", "billing")).scopes());
  }

  @Test
  void theUsersProviderCanAlsoHaveRules() {
    IdentityProvider provider =
        provider(company, "'rules': [{'claims': {'sub': 'robot'}, 'role': 'billing'}]");
    assertEquals("ci:robot", provider.identify(company.token("sub", "robot")).name());
    assertEquals(Set.of(Scope.READ), provider.identify(company.token("roles", "viewer")).scopes());
  }

  @Test
  void fetchesTheKeysOfAKubernetesClusterWithThePodsToken() throws IOException {
    Path own = Files.writeString(folder.resolve("token"), "pod-token\n");
    machines.routes.clear();
    machines.routes.put(
        "/openid/v1/jwks",
        request ->
            "Bearer pod-token".equals(request.headers().getFirst("Authorization"))
                ? new Response(200, machines.keySet())
                : new Response(403, "{}"));
    IdentityProvider provider =
        provider(
            machines,
            """
            'jwks_url': '%s/openid/v1/jwks', 'token_file': '%s',
            'rules': [{'claims': {'kubernetes.io.namespace': 'billing'}, 'role': 'billing'}]
            """
                .formatted(machines.url(), own));
    assertNotNull(
        provider.identify(machines.token("kubernetes.io", Map.of("namespace", "billing"))));
    assertNull(provider.identify(machines.token("kubernetes.io", Map.of("namespace", "shop"))));
  }

  @Test
  void readsKeysFromAFile() throws IOException {
    Path keys = Files.writeString(folder.resolve("keys.json"), machines.keySet());
    String fields =
        "'jwks_file': '%s', 'rules': [{'claims': {'sub': 'anna'}, 'role': 'viewer'}]"
            .formatted(keys);
    assertNotNull(provider(machines, fields).identify(machines.token()));
    assertEquals(List.of(), machines.requests);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'rules': []                                                | needs \"rules\"",
        "'rules': [{'claims': {}, 'role': 'viewer'}]                | identify the caller",
        "'rules': [{'claims': {'aud': 'x'}, 'role': 'viewer'}]      | identify the caller",
        "'rules': [{'claims': {'sub': '*'}, 'role': 'viewer'}]      | a prefix followed by one *",
        "'rules': [{'claims': {'sub': 'a*b'}, 'role': 'viewer'}]    | a prefix followed by one *",
        "'rules': [{'claims': {'id': 74}, 'role': 'viewer'}]        | a string or a list of strings",
        "'rules': [{'claims': {'sub': 'a'}, 'role': 'root'}]        | unknown role \"root\"",
        "'rules': [{'claims': {'a': 'b', 'a': 'c'}, 'role': 'viewer'}] | has the key \"a\" twice",
        "'rule': []                                                 | unknown field \"rule\"",
        "'jwks_url': 'ftp://keys'                                   | an http or https URL",
        "'ca_file': 'missing.crt'                                   | not a readable file",
        "'token_file': '.'                                          | without \"jwks_url\"",
      })
  void explainsErrorsInTheFile(String fields, String expected) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> provider(machines, fields)).getMessage();
    assertTrue(message.contains(expected), message);
  }
}
