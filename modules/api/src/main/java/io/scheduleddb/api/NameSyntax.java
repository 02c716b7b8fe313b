package io.scheduleddb.api;

/// The characters that a kind of name can have.
public enum NameSyntax {
  /// A queue, calendar or secret; see [ResourceName].
  RESOURCE(ResourceName.PATTERN),

  /// A job ID or handler name, which can also have colons, as in `invoice:42`.
  JOB("[A-Za-z0-9._~:-]{1,128}");

  private final String pattern;

  NameSyntax(String pattern) {
    this.pattern = pattern;
  }

  /// Returns the pattern of a valid name, for error messages and the OpenAPI file.
  public String pattern() {
    return pattern;
  }

  public boolean allows(String text) {
    return ResourceName.isValid(this == JOB ? text.replace(':', '-') : text);
  }
}
