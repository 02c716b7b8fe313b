package io.scheduleddb.web.http;

import io.scheduleddb.api.service.NamespaceService;
import java.util.HashSet;
import java.util.Set;

/// What one name stands for in all namespaces together.
final class EveryNamespace {
  private EveryNamespace() {}

  /// The names by which the cluster knows what is called `local` in some namespace.
  static Set<String> qualify(String local, NamespaceService namespaces) {
    Set<String> names = new HashSet<>(Set.of(local));
    namespaces.names().forEach(name -> names.add(name.qualify(local)));
    return names;
  }
}
