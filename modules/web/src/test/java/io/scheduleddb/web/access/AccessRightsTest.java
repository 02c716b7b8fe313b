package io.scheduleddb.web.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.Scope;
import java.util.EnumSet;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessRightsTest {
  /// A caller who manages the keys of all namespaces could create an unrestricted one.
  @ParameterizedTest
  @CsvSource({
    "'',      '',           default, may",
    "*,       '',           default, may",
    "*,       '',           billing, may",
    "billing, '',           billing, may",
    "billing, '',           default, may not",
    "default, '',           default, may not",
    "'',      team:billing, default, may not",
    "billing, team:billing, billing, may not",
  })
  void onlyAnUnrestrictedAdminOfANamespaceManagesItsKeys(
      String namespaces, String labels, String where, String verdict) {
    TreeMap<String, String> bound = new TreeMap<>();
    if (!labels.isEmpty()) {
      bound.put("team", "billing");
    }
    TreeSet<String> counts = new TreeSet<>(namespaces.isEmpty() ? List.of() : List.of(namespaces));
    KeyBinding binding = new KeyBinding(new TreeSet<>(), bound, counts);
    AccessRights rights = new AccessRights("ada", null, EnumSet.of(Scope.ADMIN), binding);
    Problem rejectionReason = rights.rejectionReason(Permission.KEYS, new NamespaceName(where));
    assertEquals(
        verdict, rejectionReason == null ? "may" : "may not", String.valueOf(rejectionReason));
  }
}
