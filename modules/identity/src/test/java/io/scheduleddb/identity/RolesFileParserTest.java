package io.scheduleddb.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.Scope;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolesFileParserTest {
  private static final String ROLES =
      """
      {"support": {"members": ["/staff/support", "night"], "scopes": ["read", "trigger"]},
       "billing": {"scopes": "write", "queues": ["invoices"], "labels": {"team": "billing"}},
       "viewer": {"scopes": ["read"], "labels": {"public": "yes"}}}
      """;

  @Test
  void aUserGetsTheFirstMatchingRole() {
    Roles roles = RolesFileParser.parse(ROLES);
    Role support = roles.of(List.of("admin", "night"));
    assertNotNull(support);
    assertEquals(Set.of(Scope.READ, Scope.TRIGGER), support.scopes());
    Role billing = roles.of(Set.of("billing", "editor"));
    assertNotNull(billing);
    assertEquals(Map.of("team", "billing"), billing.binding().labels());
    assertEquals(Set.of("invoices"), billing.binding().queues());
    Role viewer = roles.of(Set.of("viewer"));
    assertNotNull(viewer);
    assertTrue(viewer.binding().isBound(), "its own in place of the ready one");
    assertNotNull(roles.of(Set.of("admin")));
    assertNull(roles.of(Set.of("support")));
  }

  @Test
  void aGroupCalledAdminGrantsNothingOnceTheFileNamesTheAdministrators() {
    assertTrue(RolesFileParser.parse(ROLES).hasImplicitAdmin());
    Roles roles = RolesFileParser.parse("{\"ops\": {\"scopes\": [\"admin\"]}}");
    assertNull(roles.of(Set.of("admin")));
    assertFalse(roles.hasImplicitAdmin());
    String ofOneTeam = "{\"lead\": {\"scopes\": [\"admin\"], \"namespaces\": [\"shop\"]}}";
    assertNotNull(RolesFileParser.parse(ofOneTeam).of(Set.of("admin")));
  }

  @Test
  void anEmptyListOfMembersGrantsTheRoleToNoUser() {
    Roles roles = RolesFileParser.parse("{\"admin\": {\"members\": [], \"scopes\": [\"admin\"]}}");
    assertNull(roles.of(Set.of("admin")));
    assertFalse(roles.hasImplicitAdmin());
  }

  private static String error(String json) {
    return assertThrows(IllegalArgumentException.class, () -> RolesFileParser.parse(json))
        .getMessage();
  }

  @Test
  void noPartOfTheFileIsDroppedSilently() {
    String role = "\"billing\": {\"scopes\": [\"read\"]}";
    assertEquals(
        "the role \"billing\" is defined twice (line 2)", error("{" + role + ",\n" + role + "}"));
    assertEquals(
        "the role \"a\" has the key \"team\" twice (line 1)",
        error("{\"a\": {\"scopes\": \"read\", \"labels\": {\"team\": \"x\", \"team\": \"y\"}}}"));
    assertTrue(error("{" + role + "}, \"a\": {}}").startsWith("the roles must be a JSON object"));
  }

  @Test
  void ignoresAByteOrderMark() {
    assertNotNull(
        RolesFileParser.parse("\uFEFF{\"support\": {\"scopes\": [\"read\"]}}")
            .of(Set.of("support")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[]                                       | must be a JSON object",
        "{'a': 1}                                 | must be an object",
        "{'a': {}}                                | needs scopes: read, write, trigger, work, admin",
        "{'a': {'scopes': ['reed']}}              | unknown scope \"reed\"",
        "{'a': {'scopes': ['read'], 'role': 1}}   | unknown field \"role\"",
        "{'a': {'scopes': [1]}}                   | a list of strings",
        "{'a': {'scopes': 'read', 'labels': []}}  | must have \"labels\" as"
      })
  void explainsErrorsInTheFile(String json, String expected) {
    String message =
        assertThrows(
                IllegalArgumentException.class,
                () -> RolesFileParser.parse(json.replace('\'', '"')))
            .getMessage();
    assertTrue(String.valueOf(message).contains(expected), message);
  }
}
