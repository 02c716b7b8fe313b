package io.scheduleddb.cli.relay;

import static io.scheduleddb.cli.relay.DatabaseUrl.invalid;
import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;

/// Translates the URL parameters of libpq, Django, SQLAlchemy, Prisma and Supabase into the
/// properties of the JDBC driver. That driver ignores unknown names, and reports many invalid
/// values as an outage, so both are rejected here.
final class DriverProperties {
  /// The parameters that the JDBC driver names differently.
  private static final Map<String, String> RENAMED =
      Map.of(
          "application_name", "ApplicationName",
          "channel_binding", "channelBinding",
          "connect_timeout", "connectTimeout",
          "gssencmode", "gssEncMode",
          "require_auth", "requireAuth",
          "sslnegotiation", "sslNegotiation",
          "schema", "currentSchema");

  /// The parameters that tune only the application's own driver or pool, and the values that ask
  /// for what the relay does anyway.
  private static final Pattern IGNORED =
      Pattern.compile(
          "(?is)("
              // libpq
              + "keepalives(_idle|_interval|_count)?|tcp_user_timeout|client_encoding"
              + "|fallback_application_name|load_balance_hosts|sslcompression|sslsni"
              // Django
              + "|conn_max_age|conn_health_checks|atomic_requests|autocommit|pool"
              + "|disable_server_side_cursors|server_side_binding"
              // SQLAlchemy's drivers
              + "|prepared_statement_cache_size|prepare_threshold|async_fallback|command_timeout"
              // node-postgres and Postgres.js
              + "|(statement|query|lock|idle|idle_in_transaction_session)_timeout|keepalive"
              + "|(connectionTimeout|idleTimeout|keepAliveInitialDelay)Millis|max|min|max_lifetime"
              + "|prepare|fetch_types"
              // Prisma and Supabase
              + "|connection_limit|pool_timeout|socket_timeout|statement_cache_size|pgbouncer"
              + "|max_(idle_)?connection_lifetime|uselibpqcompat|supa|workaround"
              + ")=.*"
              + "|target_session_attrs=(read-write|primary|any)"
              + "|ssl_min_protocol_version=TLSv1(\\.[12])?"
              + "|gssencmode=(disable|prefer)");

  private static final Map<String, String> VARIABLES =
      Map.of(
          "PGUSER", "user",
          "PGPASSWORD", "password",
          "PGOPTIONS", "options",
          "PGCHANNELBINDING", "channelBinding",
          "PGSSLMODE", "sslmode",
          "PGSSLCERT", "sslcert",
          "PGSSLKEY", "sslkey",
          "PGSSLROOTCERT", "sslrootcert");

  /// Named statements are off, because they don't survive PgBouncer's transaction pooling.
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "ApplicationName", "scheduled-db relay",
          "gssEncMode", "disable",
          "hostRecheckSeconds", "0",
          "prepareThreshold", "0",
          "socketTimeout", "60",
          "targetServerType", "primary");

  private static final List<String> ENUMERATIONS =
      List.of("sslNegotiation", "channelBinding", "gssEncMode", "targetServerType");

  private DriverProperties() {}

  /// Returns the properties for a URL's decoded parameters, which override the environment.
  static Map<String, String> of(Map<String, String> parameters, Map<String, String> environment) {
    Map<String, String> properties = new HashMap<>(DEFAULTS);
    VARIABLES.forEach((variable, name) -> put(properties, name, environment.get(variable)));
    TlsParameters.inLibpqForm(parameters, properties)
        .forEach((name, value) -> add(properties, name, value));
    TlsParameters.adaptToDriver(properties);
    ENUMERATIONS.forEach(name -> requireChoice(name, properties.get(name)));
    String timeout = properties.getOrDefault("connectTimeout", "0");
    if (!timeout.matches("\\d{1,6}")) {
      throw invalid("connect_timeout is \"%s\"; expected a number of seconds".formatted(timeout));
    }
    return Map.copyOf(properties);
  }

  private static void add(Map<String, String> properties, String parameter, String value) {
    if (IGNORED.matcher(parameter + "=" + value).matches()) {
      return;
    }
    String name = RENAMED.getOrDefault(parameter, parameter);
    if (PGProperty.forName(name) == null) {
      throw invalid(
          "unsupported parameter \"%s\"; expected sslmode, sslrootcert, %s, or another one of the PostgreSQL JDBC driver"
              .formatted(name, String.join(", ", new TreeSet<>(RENAMED.keySet()))));
    }
    boolean isOneName = parameter.equals("schema");
    put(properties, name, isOneName ? '"' + value.replace("\"", "\"\"") + '"' : value);
  }

  private static void put(Map<String, String> properties, String name, @Nullable String value) {
    if (value != null && !value.isEmpty()) {
      properties.put(name, value);
    }
  }

  private static void requireChoice(String name, @Nullable String value) {
    List<String> choices =
        List.of(requireNonNull(requireNonNull(PGProperty.forName(name)).getChoices()));
    if (value != null && choices.stream().noneMatch(value::equalsIgnoreCase)) {
      throw invalid(
          "%s is \"%s\"; expected one of %s".formatted(name, value, String.join(", ", choices)));
    }
  }
}
