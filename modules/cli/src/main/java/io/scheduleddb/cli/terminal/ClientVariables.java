package io.scheduleddb.cli.terminal;

import java.util.Set;

/// The environment variables that the CLI reads and a node ignores.
public final class ClientVariables {
  public static final String URL = "SCHEDULED_DB_URL";
  public static final String KEY = "SCHEDULED_DB_KEY";
  public static final String KEY_FILE = "SCHEDULED_DB_KEY_FILE";
  public static final String CA_FILE = "SCHEDULED_DB_CA_FILE";
  public static final String PROXY = "SCHEDULED_DB_PROXY";
  public static final String CLIENT_CERT = "SCHEDULED_DB_CLIENT_CERT";
  public static final String CLIENT_KEY = "SCHEDULED_DB_CLIENT_KEY";
  public static final String NAMESPACE = "SCHEDULED_DB_NAMESPACE";
  public static final String CONTEXT = "SCHEDULED_DB_CONTEXT";
  public static final String CONFIG = "SCHEDULED_DB_CONFIG";
  public static final String OUTBOX_URL = "SCHEDULED_DB_OUTBOX_URL";
  public static final String OUTBOX_URL_FILE = "SCHEDULED_DB_OUTBOX_URL_FILE";

  public static final Set<String> ALL =
      Set.of(
          URL,
          KEY,
          KEY_FILE,
          CA_FILE,
          PROXY,
          CLIENT_CERT,
          CLIENT_KEY,
          NAMESPACE,
          CONTEXT,
          CONFIG,
          OUTBOX_URL,
          OUTBOX_URL_FILE);

  private ClientVariables() {}
}
