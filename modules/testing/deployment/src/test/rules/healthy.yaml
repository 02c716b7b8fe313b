# No alert fires during a rolling restart of an idle cluster, whose nodes are each down for a minute (at minutes 10, 12
# and 14). This file includes every metric that a rule uses.
rule_files: [../../../../../../k8s/base/monitoring/prometheus/rules/*.yaml]
evaluation_interval: 15s
tests:
  - name: an idle cluster, and a rolling restart
    interval: 15s
    input_series:
      # The backup pod
      - {series: 'scheduled_db_backup_last_success_timestamp_seconds{namespace="prod",statefulset="prod-scheduled-db"}', values: '0x3 60x236'}
      - {series: 'scheduled_db_backup_interval_seconds{namespace="prod",statefulset="prod-scheduled-db"}', values: '86400x240'}
      # n1
      - {series: 'up{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '1x39 0x3 1x196'}
      - {series: 'scheduled_db_certificate_start_timestamp_seconds{namespace="prod",job="prod-scheduled-db",node="n1",certificate="node"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_certificate_expiry_timestamp_seconds{namespace="prod",job="prod-scheduled-db",node="n1",certificate="node"}', values: '7776000x39 stale _x3 7776000x196'}
      - {series: 'scheduled_db_members{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '3x39 stale _x3 3x196'}
      - {series: 'scheduled_db_voters{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '3x39 stale _x3 3x196'}
      - {series: 'scheduled_db_ready{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '1x39 stale _x3 1x196'}
      - {series: 'scheduled_db_healthy{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '1x39 stale _x3 1x196'}
      - {series: 'scheduled_db_time_zone_data_info{namespace="prod",job="prod-scheduled-db",node="n1",version="2026f"}', values: '1x39 stale _x3 1x196'}
      - {series: 'scheduled_db_time_zone_affected_jobs{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_raft_has_leader{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '1x39 stale _x3 1x196'}
      - {series: 'scheduled_db_raft_apply_lag_entries{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_follower_lag_entries{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_calls_in_flight{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_calls_in_flight_limit{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '1024x39 stale _x3 1024x196'}
      - {series: 'scheduled_db_oldest_due_age_seconds{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_dispatcher_stall_seconds{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_queue_waiting{namespace="prod",job="prod-scheduled-db",node="n1",queue="mail"}', values: '3x39 stale _x3 3x196'}
      - {series: 'scheduled_db_queue_oldest_wait_seconds{namespace="prod",job="prod-scheduled-db",node="n1",queue="mail"}', values: '20x39 stale _x3 20x196'}
      - {series: 'scheduled_db_queue_paused{namespace="prod",job="prod-scheduled-db",node="n1",queue="mail"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_queue_leased{namespace="prod",job="prod-scheduled-db",node="n1",queue="mail"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_queue_workers{namespace="prod",job="prod-scheduled-db",node="n1",queue="mail"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_queue_worker_wait_seconds{namespace="prod",job="prod-scheduled-db",node="n1",queue="mail"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_deliveries_paused{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_disk_used_ratio{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0.4x39 stale _x3 0.4x196'}
      - {series: 'scheduled_db_disk_limit_ratio{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0.8x39 stale _x3 0.8x196'}
      - {series: 'scheduled_db_storage_full{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_quarantine_bytes{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_replicas_differ{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0x39 stale _x3 0x196'}
      - {series: 'process_open_fds{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '80x39 stale _x3 80x196'}
      - {series: 'process_max_fds{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '1024x39 stale _x3 1024x196'}
      - {series: 'process_start_time_seconds{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0x39 stale _x3 660x196'}
      - {series: 'scheduled_db_raft_log_sync_duration_seconds_sum{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0+0.01x39 stale _x3 0+0.01x196'}
      - {series: 'scheduled_db_raft_log_sync_duration_seconds_count{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '0+5x39 stale _x3 0+5x196'}
      - {series: 'scheduled_db_raft_leader_changes_total{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '1x39 stale _x3 0x196'}
      - {series: 'gc_time_seconds_total{namespace="prod",job="prod-scheduled-db",node="n1",name="Copy"}', values: '0+0.01x39 stale _x3 0+0.01x196'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n1",outcome="completed"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n1",outcome="failed"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n1",outcome="timeout"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n1",outcome="unknown"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n1",outcome="missed"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_notifications_total{namespace="prod",job="prod-scheduled-db",node="n1",result="failed"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_attempts_total{namespace="prod",job="prod-scheduled-db",node="n1",error_type="none"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_attempts_total{namespace="prod",job="prod-scheduled-db",node="n1",error_type="timeout"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_leases_total{namespace="prod",job="prod-scheduled-db",node="n1",result="expired"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="prod",job="prod-scheduled-db",node="n1",le="1"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="prod",job="prod-scheduled-db",node="n1",le="5"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="prod",job="prod-scheduled-db",node="n1",le="+Inf"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_slot_entries{namespace="prod",job="prod-scheduled-db",node="n1",slot="current"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_slot_entries{namespace="prod",job="prod-scheduled-db",node="n1",slot="next"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_slot_entries{namespace="prod",job="prod-scheduled-db",node="n1",slot="overdue"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_refusals_total{namespace="prod",job="prod-scheduled-db",node="n1",reason="internal"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_refusals_total{namespace="prod",job="prod-scheduled-db",node="n1",reason="capacity"}', values: '0x39 stale _x3 0x196'}
      - {series: 'scheduled_db_http_request_duration_seconds_count{namespace="prod",job="prod-scheduled-db",node="n1",method="GET",route="/health/ready",status="2xx"}', values: '0+3x39 stale _x3 0+3x196'}
      - {series: 'scheduled_db_http_request_duration_seconds_count{namespace="prod",job="prod-scheduled-db",node="n1",method="GET",route="/health/ready",status="5xx"}', values: '0+1x39 stale _x3 0+1x196'}
      - {series: 'scheduled_db_http_request_duration_seconds_count{namespace="prod",job="prod-scheduled-db",node="n1",method="GET",route="/jobs",status="2xx"}', values: '0+1x39 stale _x3 0+1x196'}
      - {series: 'scheduled_db_link_requests_total{namespace="prod",job="prod-scheduled-db",node="n1",result="ok"}', values: '0+4x39 stale _x3 0+4x196'}
      - {series: 'scheduled_db_link_requests_total{namespace="prod",job="prod-scheduled-db",node="n1",result="failed"}', values: '0x39 stale _x3 0x4 0+4x3 8x5 8+4x3 20x180'}
      - {series: 'scheduled_db_link_requests_total{namespace="prod",job="prod-scheduled-db",node="n1",result="refused"}', values: '0x39 stale _x3 0x196'}
      # n2
      - {series: 'up{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '1x47 0x3 1x188'}
      - {series: 'scheduled_db_members{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '3x47 stale _x3 3x188'}
      - {series: 'scheduled_db_voters{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '3x47 stale _x3 3x188'}
      - {series: 'scheduled_db_ready{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '1x47 stale _x3 1x188'}
      - {series: 'scheduled_db_healthy{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '1x47 stale _x3 1x188'}
      - {series: 'scheduled_db_time_zone_data_info{namespace="prod",job="prod-scheduled-db",node="n2",version="2026f"}', values: '1x47 stale _x3 1x188'}
      - {series: 'scheduled_db_time_zone_affected_jobs{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_raft_has_leader{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '1x47 stale _x3 1x188'}
      - {series: 'scheduled_db_raft_apply_lag_entries{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_follower_lag_entries{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_calls_in_flight{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_calls_in_flight_limit{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '1024x47 stale _x3 1024x188'}
      - {series: 'scheduled_db_oldest_due_age_seconds{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_dispatcher_stall_seconds{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_queue_waiting{namespace="prod",job="prod-scheduled-db",node="n2",queue="mail"}', values: '3x47 stale _x3 3x188'}
      - {series: 'scheduled_db_queue_oldest_wait_seconds{namespace="prod",job="prod-scheduled-db",node="n2",queue="mail"}', values: '20x47 stale _x3 20x188'}
      - {series: 'scheduled_db_queue_paused{namespace="prod",job="prod-scheduled-db",node="n2",queue="mail"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_queue_leased{namespace="prod",job="prod-scheduled-db",node="n2",queue="mail"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_queue_workers{namespace="prod",job="prod-scheduled-db",node="n2",queue="mail"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_queue_worker_wait_seconds{namespace="prod",job="prod-scheduled-db",node="n2",queue="mail"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_deliveries_paused{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_disk_used_ratio{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0.4x47 stale _x3 0.4x188'}
      - {series: 'scheduled_db_disk_limit_ratio{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0.8x47 stale _x3 0.8x188'}
      - {series: 'scheduled_db_storage_full{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_quarantine_bytes{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_replicas_differ{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0x47 stale _x3 0x188'}
      - {series: 'process_open_fds{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '80x47 stale _x3 80x188'}
      - {series: 'process_max_fds{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '1024x47 stale _x3 1024x188'}
      - {series: 'process_start_time_seconds{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0x47 stale _x3 780x188'}
      - {series: 'scheduled_db_raft_log_sync_duration_seconds_sum{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0+0.01x47 stale _x3 0+0.01x188'}
      - {series: 'scheduled_db_raft_log_sync_duration_seconds_count{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0+5x47 stale _x3 0+5x188'}
      - {series: 'scheduled_db_raft_leader_changes_total{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '1x47 stale _x3 0x188'}
      - {series: 'gc_time_seconds_total{namespace="prod",job="prod-scheduled-db",node="n2",name="Copy"}', values: '0+0.01x47 stale _x3 0+0.01x188'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n2",outcome="completed"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n2",outcome="failed"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n2",outcome="timeout"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n2",outcome="unknown"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n2",outcome="missed"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_notifications_total{namespace="prod",job="prod-scheduled-db",node="n2",result="failed"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_attempts_total{namespace="prod",job="prod-scheduled-db",node="n2",error_type="none"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_attempts_total{namespace="prod",job="prod-scheduled-db",node="n2",error_type="timeout"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_leases_total{namespace="prod",job="prod-scheduled-db",node="n2",result="expired"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="prod",job="prod-scheduled-db",node="n2",le="1"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="prod",job="prod-scheduled-db",node="n2",le="5"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="prod",job="prod-scheduled-db",node="n2",le="+Inf"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_slot_entries{namespace="prod",job="prod-scheduled-db",node="n2",slot="current"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_slot_entries{namespace="prod",job="prod-scheduled-db",node="n2",slot="next"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_slot_entries{namespace="prod",job="prod-scheduled-db",node="n2",slot="overdue"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_refusals_total{namespace="prod",job="prod-scheduled-db",node="n2",reason="internal"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_refusals_total{namespace="prod",job="prod-scheduled-db",node="n2",reason="capacity"}', values: '0x47 stale _x3 0x188'}
      - {series: 'scheduled_db_http_request_duration_seconds_count{namespace="prod",job="prod-scheduled-db",node="n2",method="GET",route="/health/ready",status="2xx"}', values: '0+3x47 stale _x3 0+3x188'}
      - {series: 'scheduled_db_http_request_duration_seconds_count{namespace="prod",job="prod-scheduled-db",node="n2",method="GET",route="/health/ready",status="5xx"}', values: '0+1x47 stale _x3 0+1x188'}
      - {series: 'scheduled_db_http_request_duration_seconds_count{namespace="prod",job="prod-scheduled-db",node="n2",method="GET",route="/jobs",status="2xx"}', values: '0+1x47 stale _x3 0+1x188'}
      - {series: 'scheduled_db_link_requests_total{namespace="prod",job="prod-scheduled-db",node="n2",result="ok"}', values: '0+4x47 stale _x3 0+4x188'}
      - {series: 'scheduled_db_link_requests_total{namespace="prod",job="prod-scheduled-db",node="n2",result="failed"}', values: '0x39 0+4x3 12x4 stale _x3 0x4 0+4x3 12x180'}
      - {series: 'scheduled_db_link_requests_total{namespace="prod",job="prod-scheduled-db",node="n2",result="refused"}', values: '0x47 stale _x3 0x188'}
      # n3
      - {series: 'up{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '1x55 0x3 1x180'}
      - {series: 'scheduled_db_members{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '3x55 stale _x3 3x180'}
      - {series: 'scheduled_db_voters{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '3x55 stale _x3 3x180'}
      - {series: 'scheduled_db_ready{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '1x55 stale _x3 1x180'}
      - {series: 'scheduled_db_healthy{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '1x55 stale _x3 1x180'}
      - {series: 'scheduled_db_time_zone_data_info{namespace="prod",job="prod-scheduled-db",node="n3",version="2026f"}', values: '1x55 stale _x3 1x180'}
      - {series: 'scheduled_db_time_zone_affected_jobs{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_raft_has_leader{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '1x55 stale _x3 1x180'}
      - {series: 'scheduled_db_raft_apply_lag_entries{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_follower_lag_entries{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_calls_in_flight{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_calls_in_flight_limit{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '1024x55 stale _x3 1024x180'}
      - {series: 'scheduled_db_oldest_due_age_seconds{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_dispatcher_stall_seconds{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_queue_waiting{namespace="prod",job="prod-scheduled-db",node="n3",queue="mail"}', values: '3x55 stale _x3 3x180'}
      - {series: 'scheduled_db_queue_oldest_wait_seconds{namespace="prod",job="prod-scheduled-db",node="n3",queue="mail"}', values: '20x55 stale _x3 20x180'}
      - {series: 'scheduled_db_queue_paused{namespace="prod",job="prod-scheduled-db",node="n3",queue="mail"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_queue_leased{namespace="prod",job="prod-scheduled-db",node="n3",queue="mail"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_queue_workers{namespace="prod",job="prod-scheduled-db",node="n3",queue="mail"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_queue_worker_wait_seconds{namespace="prod",job="prod-scheduled-db",node="n3",queue="mail"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_deliveries_paused{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_disk_used_ratio{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0.4x55 stale _x3 0.4x180'}
      - {series: 'scheduled_db_disk_limit_ratio{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0.8x55 stale _x3 0.8x180'}
      - {series: 'scheduled_db_storage_full{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_quarantine_bytes{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_replicas_differ{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0x55 stale _x3 0x180'}
      - {series: 'process_open_fds{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '80x55 stale _x3 80x180'}
      - {series: 'process_max_fds{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '1024x55 stale _x3 1024x180'}
      - {series: 'process_start_time_seconds{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0x55 stale _x3 900x180'}
      - {series: 'scheduled_db_raft_log_sync_duration_seconds_sum{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0+0.01x55 stale _x3 0+0.01x180'}
      - {series: 'scheduled_db_raft_log_sync_duration_seconds_count{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0+5x55 stale _x3 0+5x180'}
      - {series: 'scheduled_db_raft_leader_changes_total{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '1x55 stale _x3 0x180'}
      - {series: 'gc_time_seconds_total{namespace="prod",job="prod-scheduled-db",node="n3",name="Copy"}', values: '0+0.01x55 stale _x3 0+0.01x180'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n3",outcome="completed"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n3",outcome="failed"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n3",outcome="timeout"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n3",outcome="unknown"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_occurrences_total{namespace="prod",job="prod-scheduled-db",node="n3",outcome="missed"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_notifications_total{namespace="prod",job="prod-scheduled-db",node="n3",result="failed"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_attempts_total{namespace="prod",job="prod-scheduled-db",node="n3",error_type="none"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_attempts_total{namespace="prod",job="prod-scheduled-db",node="n3",error_type="timeout"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_leases_total{namespace="prod",job="prod-scheduled-db",node="n3",result="expired"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="prod",job="prod-scheduled-db",node="n3",le="1"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="prod",job="prod-scheduled-db",node="n3",le="5"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="prod",job="prod-scheduled-db",node="n3",le="+Inf"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_slot_entries{namespace="prod",job="prod-scheduled-db",node="n3",slot="current"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_slot_entries{namespace="prod",job="prod-scheduled-db",node="n3",slot="next"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_slot_entries{namespace="prod",job="prod-scheduled-db",node="n3",slot="overdue"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_refusals_total{namespace="prod",job="prod-scheduled-db",node="n3",reason="internal"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_refusals_total{namespace="prod",job="prod-scheduled-db",node="n3",reason="capacity"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_http_request_duration_seconds_count{namespace="prod",job="prod-scheduled-db",node="n3",method="GET",route="/health/ready",status="2xx"}', values: '0+3x55 stale _x3 0+3x180'}
      - {series: 'scheduled_db_http_request_duration_seconds_count{namespace="prod",job="prod-scheduled-db",node="n3",method="GET",route="/health/ready",status="5xx"}', values: '0+1x55 stale _x3 0+1x180'}
      - {series: 'scheduled_db_http_request_duration_seconds_count{namespace="prod",job="prod-scheduled-db",node="n3",method="GET",route="/jobs",status="2xx"}', values: '0+1x55 stale _x3 0+1x180'}
      - {series: 'scheduled_db_link_requests_total{namespace="prod",job="prod-scheduled-db",node="n3",result="ok"}', values: '0+4x55 stale _x3 0+4x180'}
      - {series: 'scheduled_db_link_requests_total{namespace="prod",job="prod-scheduled-db",node="n3",result="failed"}', values: '0x39 0+4x3 12x4 12+4x3 24x4 stale _x3 0x180'}
      - {series: 'scheduled_db_link_requests_total{namespace="prod",job="prod-scheduled-db",node="n3",result="refused"}', values: '0x55 stale _x3 0x180'}
      - {series: 'scheduled_db_raft_is_leader{namespace="prod",job="prod-scheduled-db",node="n1"}', values: '1x39 stale _x3 0x11 1x184'}
      - {series: 'scheduled_db_raft_is_leader{namespace="prod",job="prod-scheduled-db",node="n2"}', values: '0x39 1x7 stale _x3 0x188'}
      - {series: 'scheduled_db_raft_is_leader{namespace="prod",job="prod-scheduled-db",node="n3"}', values: '0x47 1x7 stale _x3 0x180'}
      # As each leader sees the others.
      - {series: 'scheduled_db_raft_member_silence_seconds{namespace="prod",job="prod-scheduled-db",node="n2",member="n1"}', values: '_x39 15+15x3 0x3 stale'}
      - {series: 'scheduled_db_raft_member_silence_seconds{namespace="prod",job="prod-scheduled-db",node="n3",member="n2"}', values: '_x47 15+15x3 0x3 stale'}
      - {series: 'scheduled_db_raft_member_silence_seconds{namespace="prod",job="prod-scheduled-db",node="n1",member="n3"}', values: '_x55 15+15x3 0x180'}
      # Prometheus and the collector
      - {series: 'prometheus_rule_evaluation_failures_total{job="prometheus",rule_group="g"}', values: '0x240'}
      - {series: 'prometheus_tsdb_compactions_failed_total{job="prometheus"}', values: '0x240'}
      - {series: 'prometheus_tsdb_wal_truncations_failed_total{job="prometheus"}', values: '0x240'}
      - {series: 'up{job="otel-collector"}', values: '1x240'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 1h
        exp_samples: []
      # The restarts happened, and were seen.
      - expr: count by (alertname) (ALERTS{alertstate="pending"})
        eval_time: 10m30s
        exp_samples:
          - {labels: '{alertname="ScheduledDbQuorumAtRisk"}', value: 1}
          - {labels: '{alertname="ScheduledDbTargetDown"}', value: 1}
      - expr: sum(changes(process_start_time_seconds[1h]))
        eval_time: 1h
        exp_samples: [{labels: '{}', value: 3}]
