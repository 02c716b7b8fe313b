package io.scheduleddb.server.config;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The settings of a node. Each is an environment variable and a flag of the same name (`SLOT_GAP`,
/// `--slot-gap`).
public enum Setting {
  NODE_ID("unique, stable name of this node; default: the host name"),
  HTTP_HOST("address to listen on for the API; default 0.0.0.0"),
  HTTP_PORT("port for the API, health checks and metrics, 0 for any free port; default 8080"),
  HTTP_ALLOWED_HOSTS(
      "host names that the API serves in addition to localhost, IP addresses and the node's own names;"
          + " default: any name"),
  HTTP_ALLOWED_ORIGINS(
      "origins of other web pages that may make changes without an API key; default none"),
  PUBLIC_URL(
      "base URL for links in responses, such as https://example.com/jobs-api; default:"
          + " from the proxy's headers"),
  LOG_URL_TEMPLATE(
      "link from each attempt to your own logs, such as https://logs.example.com/?q={job_id}&from={from}&to={to}"),
  TRACE_URL_TEMPLATE(
      "link from each attempt to its trace, such as https://jaeger.example.com/trace/{trace_id}"),
  RAFT_HOST("address to listen on for the other nodes; default 0.0.0.0"),
  RAFT_PORT("port for the other nodes, 0 to pick a free port and keep it; default 7000"),
  RAFT_ADVERTISE_HOST("address at which the other nodes reach this one; default: the host name"),
  ELECTION_TIMEOUT(
      "time without a message from the leader before an election starts, 100ms to 1m;"
          + " default 500ms"),
  DATA_DIR("directory for all data; default ./data"),
  SLOT_GAP(
      "length of a slot (the window in which due jobs are grouped), 1s to 1h, fixed at the first start; default 10s"),
  CLUSTER_NAME("name of the cluster, fixed at the first start; default scheduled-db"),
  CLUSTER_TOKEN(
      "secret shared by all nodes of the cluster; default none: anyone who can reach the"
          + " nodes can join"),
  CLUSTER_TOKEN_ALSO(
      "second token to accept during a token change, or the word none to accept nodes without a token"),
  BOOTSTRAP_EXPECT(
      "number of nodes that form a new cluster, 1 to 7; default: 1 without discovery,"
          + " otherwise 3"),
  DISCOVERY_STRATEGY(
      "how nodes find each other: none, static, dns, kubernetes or gossip; default none"),
  PEERS(
      "addresses of other nodes; for static: host:http_port,...; for gossip: host or"
          + " host:gossip_port,..."),
  DNS_NAME("for dns: name that resolves to all nodes, or to SRV records if it begins" + " with _"),
  KUBERNETES_NAMESPACE("for kubernetes: namespace of the service; default: the pod's namespace"),
  KUBERNETES_SERVICE_NAME(
      "for kubernetes: headless service of the nodes; default: the pod's service"),
  GOSSIP_PORT("for gossip: port to listen on; default 7946"),
  AUTH(
      "whether clients need an API key: off, optional or required; default: required with"
          + " ADMIN_KEY_FILE, otherwise off"),
  ADMIN_KEY_FILE("file with the administrator's key; default none: API keys are disabled"),
  METRICS_AUTH("whether /metrics needs an API key: off or required; default off"),
  OIDC_ISSUER("issuer URL of the OpenID Connect provider that signs users in; default none"),
  OIDC_CLIENT_ID("client ID of this cluster at the identity provider; default scheduled-db"),
  OIDC_CLIENT_SECRET_FILE("file with the client secret for the identity provider; default none"),
  OIDC_CLIENT_AUTH("how the client secret is sent to the identity provider; default auto"),
  OIDC_CLI_CLIENT_ID("client ID of the CLI at the identity provider; default OIDC_CLIENT_ID"),
  OIDC_CLI_CLIENT_SECRET_FILE(
      "file with the CLI's client secret, which anyone can read from the API; default none"),
  OIDC_SCOPES(
      "scopes that a sign-in requests, separated by commas or spaces; default openid,profile,email"),
  OIDC_AUDIENCE(
      "token audiences to accept in addition to OIDC_CLIENT_ID, comma-separated; default none"),
  OIDC_ROLES_CLAIM(
      "token claim that lists roles or groups, such as realm_access.roles; default roles"),
  OIDC_ISSUERS_FILE(
      "JSON file with further token issuers for machines, and the roles that they grant; default none"),
  OIDC_PROXY(
      "proxy for identity providers, as for EGRESS_PROXY, or the word none; default EGRESS_PROXY"),
  ROLES_FILE(
      "JSON file that defines and assigns roles; default: the built-in admin, editor, operator, viewer"),
  TLS_CERT_FILE("PEM file with this node's certificate chain; default none"),
  TLS_KEY_FILE("PEM file with the private key of this node's certificate; default: TLS_CERT_FILE"),
  TLS_CA_FILE("PEM file with the CAs that sign the nodes' certificates"),
  TLS_PEER_NAMES(
      "names that identify a certificate as a node's; default: the hosts of the known nodes"),
  TLS_CLIENT_CA_FILE(
      "PEM file with CAs that sign clients' certificates, which never count as nodes; default none"),
  TLS_CLIENT_AUTH(
      "whether clients need a certificate from a CA in TLS_CLIENT_CA_FILE or TLS_CA_FILE: off, optional or"
          + " required; default off"),
  QUEUE_JOB_LIMIT("number of stored jobs at which new ones are refused; default 10000000"),
  QUEUE_STORAGE_LIMIT(
      "usage of the whole disk at which new jobs are refused, as a percentage or a size; default 80%"
          + " if less than the store's size plus 1GB is free"),
  MAX_IN_FLIGHT("maximum number of concurrent calls; default 1024"),
  MAX_IN_FLIGHT_PER_HOST("maximum number of concurrent calls to one host; default 128"),
  SECRETS_KEY_FILE(
      "file with the key that encrypts secrets, the same on all nodes; default none: no secrets"),
  SIGNING_SECRET("name of the secret that signs calls, unless a job names its own; default none"),
  SIGNING_KEY_FILE(
      "PEM file with private keys that sign calls and tokens, the same on all nodes;"
          + " default none"),
  TOKEN_AUDIENCES(
      "token audiences reserved for namespaces, such as billing=https://pay.example.com,shop=api://shop; default none"),
  EGRESS_PRESET(
      "which addresses jobs may call: open (all), public (Internet only) or none;"
          + " default open"),
  EGRESS_ALLOW(
      "addresses that jobs may call despite EGRESS_PRESET, such as 10.1.0.0/16,api.local:8443"),
  EGRESS_DENY("addresses that jobs may not call; overrides EGRESS_ALLOW and EGRESS_PRESET"),
  EGRESS_PROXY(
      "proxy for all calls, such as http://proxy:3128, or the word environment to use HTTPS_PROXY, HTTP_PROXY"
          + " and NO_PROXY; default none"),
  EGRESS_CA_FILE("PEM file with additional CAs to trust for receivers' certificates"),
  EGRESS_CLIENT_CERTS(
      "client certificates for receivers: host=folder with tls.crt and tls.key, comma-separated"),
  ON_FAILURE_URL("URL for failure notifications, unless a job or queue sets its own; default none"),
  ON_FAILURE_AFTER(
      "consecutive failures of a recurring job before a notification, 1 to 1000; default 1"),
  ON_FAILURE_OVERDUE_AFTER(
      "time without an outcome after which an execution is reported as overdue, or none to turn that event off; default: only stuck work is reported"),
  ON_FAILURE_FORMAT(
      "format of failure notifications: cloudevents, slack, teams, discord, google_chat, pagerduty or alertmanager; default cloudevents"),
  ON_FAILURE_HEADERS(
      "headers for failure notifications, kept secret: name=value,..., percent-encoded"),
  ON_FAILURE_ROUTING_KEY("for pagerduty: integration key of the service, kept secret"),
  ON_FAILURE_INCLUDE_OUTPUT(
      "whether failure notifications quote the end of the attempt's log: true or false; default false"),
  ON_SUCCESS_URL("URL for success notifications, unless a job or queue sets its own; default none"),
  ON_SUCCESS_FORMAT(
      "format of success notifications: cloudevents, slack, teams, discord or google_chat; default cloudevents"),
  ON_SUCCESS_HEADERS(
      "headers for success notifications, kept secret: name=value,..., percent-encoded"),
  CATCH_UP_RATE("overdue calls started per second after an outage; default 500"),
  MAX_REQUEST_BODY_SIZE("maximum size of a request body, in bytes or with KB or MB; default 1MB"),
  EXECUTION_HISTORY_RETENTION(
      "how long finished jobs and the execution history are kept; default 720h"),
  EARLY_HISTORY_PURGE(
      "purge the least valuable history when space runs short: on or off; auto and all mean on;"
          + " default on"),
  AUDIT_RETENTION("how long the audit log is kept; default 720h"),
  BACKUP_MAX_AGE("the age from which the last backup is overdue; default: no backup is expected"),
  AUDIT_SUMMARIES(
      "summarize creates with generated IDs once the audit log is large: on or off, or"
          + " extended to include events and changes of existing jobs; auto and all mean on;"
          + " default on"),
  MAX_EXECUTION_ATTEMPTS(
      "attempts for jobs that set neither their number nor a time limit, 1 to 100; default: 14"
          + " in three days"),
  JOB_EXECUTION_TIMEOUT("timeout of a call, for jobs that don't set their own; default 30s"),
  SHUTDOWN_TIMEOUT("how long a stopping node waits for in-flight calls; default 20s"),
  OTEL_EXPORTER_OTLP_ENDPOINT(
      "URL of the trace collector (OTLP over HTTP), without /v1/traces; default none:"
          + " no traces"),
  OTEL_EXPORTER_OTLP_TRACES_ENDPOINT(
      "full URL of the trace collector, overriding OTEL_EXPORTER_OTLP_ENDPOINT"),
  OTEL_EXPORTER_OTLP_HEADERS(
      "headers for the collector, kept secret: name=value,..., percent-encoded"),
  OTEL_EXPORTER_OTLP_PROTOCOL("protocol of the collector; only http/protobuf is supported"),
  OTEL_EXPORTER_OTLP_TIMEOUT(
      "timeout of an export to the collector, in milliseconds; default 10000"),
  OTEL_SERVICE_NAME("service name in the traces; default scheduled-db"),
  OTEL_RESOURCE_ATTRIBUTES("additional attributes for all traces: name=value,..., percent-encoded"),
  OTEL_TRACES_SAMPLER(
      "always_on, always_off or traceidratio; the prefix parentbased_ follows the caller's decision;"
          + " default parentbased_always_on"),
  OTEL_TRACES_SAMPLER_ARG("fraction of traces that traceidratio records, 0 to 1; default 1"),
  OTEL_TRACES_EXPORTER("otlp to export traces, none to turn them off; default otlp"),
  OTEL_PROPAGATORS("trace header formats; must include tracecontext, the only one supported"),
  OTEL_SDK_DISABLED("true turns traces off; default false"),
  TIME_ZONE_DATA(
      "time zone data to use unless the built-in data is newer, such as /usr/share/zoneinfo;"
          + " default: the built-in data"),
  LOG_LEVEL("lowest level that is logged: error, warn, info, debug or trace; default info"),
  LOG_FORMAT("log format: text or json; default text");

  private final String meaning;

  Setting(String meaning) {
    this.meaning = meaning;
  }

  public String meaning() {
    return meaning;
  }

  public String flag() {
    return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Returns the setting with this flag, or null if there is none.
  static @Nullable Setting ofFlag(String flag) {
    return Arrays.stream(values())
        .filter(each -> each.flag().equals(flag))
        .findFirst()
        .orElse(null);
  }
}
