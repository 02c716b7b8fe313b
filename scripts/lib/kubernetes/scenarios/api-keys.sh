# A running cluster starts to require API keys, with the steps of the manual and without a failed request.
# shellcheck shell=sh
deploy minimal
documented security.md 'create secret generic scheduled-db-secrets'
start_load
add_components minimal api-keys api-keys-transition
deploy minimal
documented security.md 'keys create billing'
check_load

SCHEDULED_DB_KEY=$(field secret/scheduled-db-secrets .data.ADMIN_KEY | base64 -d)
export SCHEDULED_DB_KEY
start_load
remove_component minimal api-keys-transition
deploy minimal
check_load
expect "the status without a key" "$(SCHEDULED_DB_KEY='' status_of /jobs)" 401
expect_no_restarts
