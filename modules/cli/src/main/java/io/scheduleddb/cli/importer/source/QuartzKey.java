package io.scheduleddb.cli.importer.source;

/// The group and the name of a Quartz job or trigger.
record QuartzKey(String group, String name) {
  private static final String DEFAULT_GROUP = "DEFAULT";

  QuartzKey {
    group = group.isEmpty() ? DEFAULT_GROUP : group;
  }

  /// Returns `group.name`, or only the name in the default group.
  String qualifiedName() {
    return group.equals(DEFAULT_GROUP) ? name : group + "." + name;
  }
}
