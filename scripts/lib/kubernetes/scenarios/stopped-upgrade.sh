# The hardened overlay of release 1.4 upgrades after a stop without a new Secret. With one, it stores secrets and signs.
# shellcheck shell=sh
use_release 1.4
add_components hardened no-monitoring
(cd previous && add_components hardened no-monitoring)
create_ca
issue_node_certificate
documented security.md 'create secret generic scheduled-db-certificates'
documented security.md 'create secret generic scheduled-db-secrets'
use_admin_key
previous/scripts/deploy apply hardened "$NAMESPACE" scheduled-db:release-1.4
disable_scale_up
await_members 3
members=$(peer_ids)

in_pod jobs create kept --in 24h
documented operating.md 'deploy stop'
deploy hardened
await_members 3
expect "the status of the job from before the upgrade" "$(status_of /jobs/kept)" 200
expect "the list of members" "$(peer_ids)" "$members"
expect "the status of a secret without a key" "$(status_of /secrets/early --request PUT --json '{"value":"x"}')" 409

documented security.md 'create secret generic scheduled-db-files'
documented security.md 'Load an added file'
store_signing_secret
expect_signed_call signed
expect_no_restarts
