# The paths that the Ingress and the HTTPRoute expose. Cluster administration, backups, probes and metrics stay
# internal. ingress-nginx 1.12 rejects a dot in a path of another type than ImplementationSpecific.
/jobs: Prefix
/job-schema: Exact
/executions: Prefix
/notifications/test: Exact
/queues: Prefix
/leases: Prefix
/namespaces: Prefix
/keys: Prefix
/secrets: Prefix
/audit: Prefix
/signing-keys: Prefix
/.well-known/openid-configuration: ImplementationSpecific
/calendars: Prefix
/slots: Prefix
/simulate: Prefix
/timeline: Prefix
/activity: Prefix
/session: Prefix
/openapi.yaml: ImplementationSpecific
/: Exact
/ui: Prefix
/health: Exact
/deliveries: Exact
/debug/cluster: Exact
