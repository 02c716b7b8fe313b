package io.scheduleddb.web.http;

import io.scheduleddb.api.service.NamespaceService;
import java.util.HashSet;
import java.util.Set;

/// Resolves a name across all namespaces.
final class EveryNamespace {
  private EveryNamespace() {}

  /// Returns `local` qualified with each namespace.
  static Set<String> qualify(String local, NamespaceService namespaces) {
    Set<String> names = new HashSet<>(Set.of(local));
    namespaces.names().forEach(name -> names.add(name.qualify(local)));
    return names;
  }
}
