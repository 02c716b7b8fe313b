# Every setting that names a file, with the value that mounts it.
ADMIN_KEY_FILE: apiKeys
EGRESS_CA_FILE: files
OIDC_CLIENT_SECRET_FILE: files
OIDC_CLI_CLIENT_SECRET_FILE: files
OIDC_ISSUERS_FILE: files
ROLES_FILE: files
SECRETS_KEY_FILE: files
SIGNING_KEY_FILE: files
TIME_ZONE_DATA: files
TLS_CA_FILE: certificatesSecretName
TLS_CERT_FILE: certificatesSecretName
TLS_CLIENT_CA_FILE: files
TLS_KEY_FILE: certificatesSecretName
