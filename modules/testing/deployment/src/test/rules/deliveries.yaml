# Checks that each alert in the rule file of the same name fires, but not too early and not in similar harmless cases.
rule_files: [../../../../../../k8s/base/monitoring/prometheus/rules/deliveries.yaml]
evaluation_interval: 15s
tests:
  - name: a third of the calls finds no host
    interval: 15s
    input_series:
      - {series: 'scheduled_db_attempts_total{namespace="p",job="scheduled-db",node="n1",error_type="none"}', values: '0+6x100'}
      - {series: 'scheduled_db_attempts_total{namespace="p",job="scheduled-db",node="n1",error_type="dns_error"}', values: '0+3x100'}
      - {series: 'scheduled_db_attempts_total{namespace="p",job="scheduled-db",node="n1",error_type="timeout"}', values: '0+0.5x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="ScheduledDbAttemptsFailing"}', value: 1}
  - name: a third of the calls is cancelled
    interval: 15s
    input_series:
      - {series: 'scheduled_db_attempts_total{namespace="p",job="scheduled-db",node="n1",error_type="none"}', values: '0+6x100'}
      - {series: 'scheduled_db_attempts_total{namespace="p",job="scheduled-db",node="n1",error_type="cancelled"}', values: '0+3x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: two of a hundred calls are late
    interval: 15s
    input_series:
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="p",job="scheduled-db",node="n1",le="1"}', values: '0+98x100'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="p",job="scheduled-db",node="n1",le="5"}', values: '0+98x100'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="p",job="scheduled-db",node="n1",le="10"}', values: '0+100x100'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="p",job="scheduled-db",node="n1",le="+Inf"}', values: '0+100x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="ScheduledDbLate"}', value: 1}
  - name: all that is due after a failover is late, once
    interval: 15s
    input_series:
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="p",job="scheduled-db",node="n1",le="1"}', values: '0x40 0+9x60'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="p",job="scheduled-db",node="n1",le="5"}', values: '0x40 0+9x60'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="p",job="scheduled-db",node="n1",le="10"}', values: '0x39 100 100+9x60'}
      - {series: 'scheduled_db_lateness_seconds_bucket{namespace="p",job="scheduled-db",node="n1",le="+Inf"}', values: '0x39 100 100+9x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 21m
        exp_samples: []
  - name: a due entry isn't started
    interval: 15s
    input_series:
      - {series: 'scheduled_db_oldest_due_age_seconds{namespace="p",job="scheduled-db",node="n1"}', values: '0+15x100'}
      - {series: 'scheduled_db_oldest_due_age_seconds{namespace="p",job="scheduled-db",node="n2"}', values: '0x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="ScheduledDbDeliveriesStuck"}', value: 1}
  - name: the dispatcher is stalled
    interval: 15s
    input_series:
      - {series: 'scheduled_db_dispatcher_stall_seconds{namespace="p",job="scheduled-db",node="n1"}', values: '0x8 0+15x20'}
      - {series: 'scheduled_db_dispatcher_stall_seconds{namespace="p",job="scheduled-db",node="n2"}', values: '0 12 0x28'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="ScheduledDbDispatcherStalled"}', value: 1}
  - name: a delivery pause is left on, and raises no other alert
    interval: 15s
    input_series:
      - {series: 'scheduled_db_deliveries_paused{namespace="p",job="scheduled-db",node="n1"}', values: '1x300'}
      - {series: 'scheduled_db_slot_entries{namespace="p",job="scheduled-db",node="n1",slot="held"}', values: '0+50x300'}
      - {series: 'scheduled_db_calls_in_flight{namespace="p",job="scheduled-db",node="n1"}', values: '0x300'}
      - {series: 'scheduled_db_queue_oldest_wait_seconds{namespace="p",job="scheduled-db",node="n1",queue="mail"}', values: '0+15x300'}
      - {series: 'scheduled_db_queue_waiting{namespace="p",job="scheduled-db",node="n1",queue="mail"}', values: '50x300'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 29m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="ScheduledDbDeliveriesPaused"}', value: 1}
  - name: the backlog grows
    interval: 15s
    input_series:
      - {series: 'scheduled_db_slot_entries{namespace="p",job="scheduled-db",node="n1",slot="overdue"}', values: '0+50x100'}
      - {series: 'scheduled_db_slot_entries{namespace="p",job="scheduled-db",node="n2",slot="overdue"}', values: '0+50x100'}
      - {series: 'scheduled_db_calls_in_flight{namespace="p",job="scheduled-db",node="n1"}', values: '100x100'}
      - {series: 'scheduled_db_calls_in_flight{namespace="p",job="scheduled-db",node="n2"}', values: '0x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="ScheduledDbBacklogGrows"}', value: 1}
  - name: a single notification fails
    interval: 15s
    input_series:
      - {series: 'scheduled_db_notifications_total{namespace="p",job="scheduled-db",node="n1",result="failed"}', values: '0x40 1x300'}
      - {series: 'scheduled_db_notifications_total{namespace="p",job="scheduled-db",node="n2",result="failed"}', values: '0x40 1x300'}
      - {series: 'scheduled_db_notifications_total{namespace="p",job="scheduled-db",node="n3",result="failed"}', values: '0x40 1x300'}
      - {series: 'scheduled_db_notifications_total{namespace="p",job="scheduled-db",node="n1",result="delivered"}', values: '0+1x340'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="ScheduledDbNotificationsFailed"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1h15m
        exp_samples: []
  - name: one node applies an old failed notification again after a restart
    interval: 15s
    input_series:
      - {series: 'scheduled_db_notifications_total{namespace="p",job="scheduled-db",node="n1",result="failed"}', values: '5x40 0 1x60'}
      - {series: 'scheduled_db_notifications_total{namespace="p",job="scheduled-db",node="n2",result="failed"}', values: '5x100'}
      - {series: 'scheduled_db_notifications_total{namespace="p",job="scheduled-db",node="n3",result="failed"}', values: '5x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  - name: what is overdue is under way
    interval: 15s
    input_series:
      - {series: 'scheduled_db_slot_entries{namespace="p",job="scheduled-db",node="n1",slot="overdue"}', values: '0+10x100'}
      - {series: 'scheduled_db_calls_in_flight{namespace="p",job="scheduled-db",node="n1"}', values: '0+10x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: the backlog becomes less
    interval: 15s
    input_series:
      - {series: 'scheduled_db_slot_entries{namespace="p",job="scheduled-db",node="n1",slot="overdue"}', values: '10000-50x100'}
      - {series: 'scheduled_db_calls_in_flight{namespace="p",job="scheduled-db",node="n1"}', values: '100x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: more comes into a queue than goes, and another one is paused
    interval: 15s
    input_series:
      - {series: 'scheduled_db_queue_oldest_wait_seconds{namespace="p",job="scheduled-db",node="n1",queue="mail"}', values: '0+15x300'}
      - {series: 'scheduled_db_queue_waiting{namespace="p",job="scheduled-db",node="n1",queue="mail"}', values: '500+1x300'}
      - {series: 'scheduled_db_queue_paused{namespace="p",job="scheduled-db",node="n1",queue="mail"}', values: '0x300'}
      - {series: 'scheduled_db_queue_oldest_wait_seconds{namespace="p",job="scheduled-db",node="n1",queue="sms"}', values: '0+15x300'}
      - {series: 'scheduled_db_queue_waiting{namespace="p",job="scheduled-db",node="n1",queue="sms"}', values: '500+1x300'}
      - {series: 'scheduled_db_queue_paused{namespace="p",job="scheduled-db",node="n1",queue="sms"}', values: '1x200 0x100'}
    promql_expr_test:
      - expr: count by (alertname, queue) (ALERTS{alertstate="firing"})
        eval_time: 39m
        exp_samples: []
      - expr: count by (alertname, queue) (ALERTS{alertstate="firing"})
        eval_time: 75m
        exp_samples:
          - {labels: '{alertname="ScheduledDbQueueWaits",queue="mail"}', value: 1}
  - name: what waits in a queue becomes less
    interval: 15s
    input_series:
      - {series: 'scheduled_db_queue_oldest_wait_seconds{namespace="p",job="scheduled-db",node="n1",queue="mail"}', values: '0+15x300'}
      - {series: 'scheduled_db_queue_waiting{namespace="p",job="scheduled-db",node="n1",queue="mail"}', values: '10000-10x300'}
      - {series: 'scheduled_db_queue_paused{namespace="p",job="scheduled-db",node="n1",queue="mail"}', values: '0x300'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 75m
        exp_samples: []
  - name: one queue has no workers, one has only busy workers, and one is polled on another node
    interval: 15s
    input_series:
      - {series: 'scheduled_db_queue_worker_wait_seconds{namespace="p",job="scheduled-db",node="n1",queue="none"}', values: '0+15x60'}
      - {series: 'scheduled_db_queue_workers{namespace="p",job="scheduled-db",node="n1",queue="none"}', values: '0x60'}
      - {series: 'scheduled_db_queue_leased{namespace="p",job="scheduled-db",node="n1",queue="none"}', values: '0x60'}
      - {series: 'scheduled_db_queue_worker_wait_seconds{namespace="p",job="scheduled-db",node="n1",queue="busy"}', values: '0+15x60'}
      - {series: 'scheduled_db_queue_workers{namespace="p",job="scheduled-db",node="n1",queue="busy"}', values: '0x60'}
      - {series: 'scheduled_db_queue_leased{namespace="p",job="scheduled-db",node="n1",queue="busy"}', values: '3x60'}
      - {series: 'scheduled_db_queue_worker_wait_seconds{namespace="p",job="scheduled-db",node="n1",queue="polled"}', values: '0+15x60'}
      - {series: 'scheduled_db_queue_workers{namespace="p",job="scheduled-db",node="n1",queue="polled"}', values: '0x60'}
      - {series: 'scheduled_db_queue_leased{namespace="p",job="scheduled-db",node="n1",queue="polled"}', values: '0x60'}
      - {series: 'scheduled_db_queue_worker_wait_seconds{namespace="p",job="scheduled-db",node="n2",queue="polled"}', values: '0+15x60'}
      - {series: 'scheduled_db_queue_workers{namespace="p",job="scheduled-db",node="n2",queue="polled"}', values: '1x60'}
      - {series: 'scheduled_db_queue_leased{namespace="p",job="scheduled-db",node="n2",queue="polled"}', values: '0x60'}
    promql_expr_test:
      - expr: count by (alertname, queue) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []
      - expr: count by (alertname, queue) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="ScheduledDbNoWorkers",queue="none"}', value: 1}
  - name: leases expire once, and later continuously
    interval: 15s
    input_series:
      - {series: 'scheduled_db_leases_total{namespace="p",job="scheduled-db",node="n1",result="expired"}', values: '0x4 5x115 5+0.1x120'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 18m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="ScheduledDbLeasesExpire"}', value: 1}
  - name: one handler keeps failing, one mostly succeeds, and one rarely runs
    interval: 15s
    input_series:
      - {series: 'scheduled_db_handler_failures_total{namespace="p",job="scheduled-db",node="n1",queue="q",handler="broken"}', values: '0+1x120'}
      - {series: 'scheduled_db_handler_duration_seconds_count{namespace="p",job="scheduled-db",node="n1",queue="q",handler="broken"}', values: '0+2x120'}
      - {series: 'scheduled_db_handler_failures_total{namespace="p",job="scheduled-db",node="n1",queue="q",handler="busy"}', values: '0+1x120'}
      - {series: 'scheduled_db_handler_duration_seconds_count{namespace="p",job="scheduled-db",node="n1",queue="q",handler="busy"}', values: '0+100x120'}
      - {series: 'scheduled_db_handler_failures_total{namespace="p",job="scheduled-db",node="n1",queue="q",handler="rare"}', values: '0+0.05x120'}
      - {series: 'scheduled_db_handler_duration_seconds_count{namespace="p",job="scheduled-db",node="n1",queue="q",handler="rare"}', values: '0+0.05x120'}
    promql_expr_test:
      - expr: count by (alertname, handler) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: count by (alertname, handler) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="ScheduledDbHandlerFails",handler="broken"}', value: 1}
  - name: as many calls are under way as may be
    interval: 15s
    input_series:
      - {series: 'scheduled_db_calls_in_flight{namespace="p",job="scheduled-db",node="n1"}', values: '1000x60'}
      - {series: 'scheduled_db_calls_in_flight_limit{namespace="p",job="scheduled-db",node="n1"}', values: '1024x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m15s
        exp_samples:
          - {labels: '{alertname="ScheduledDbInFlightLimit"}', value: 1}
  - name: one node keeps older time zone data
    interval: 1m
    input_series:
      - {series: 'scheduled_db_time_zone_data_info{namespace="p",job="scheduled-db",node="n1",version="2026f"}', values: '1x70'}
      - {series: 'scheduled_db_time_zone_data_info{namespace="p",job="scheduled-db",node="n2",version="2026f"}', values: '1x70'}
      - {series: 'scheduled_db_time_zone_data_info{namespace="p",job="scheduled-db",node="n3",version="2026a"}', values: '1x70'}
      - {series: 'scheduled_db_time_zone_affected_jobs{namespace="p",job="scheduled-db",node="n1"}', values: '4x70'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 59m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 61m
        exp_samples:
          - {labels: '{alertname="ScheduledDbTimeZoneDataDiffers"}', value: 1}
  - name: two clusters have different time zone data
    interval: 1m
    input_series:
      - {series: 'scheduled_db_time_zone_data_info{namespace="p",job="scheduled-db",node="n1",version="2026f"}', values: '1x70'}
      - {series: 'scheduled_db_time_zone_data_info{namespace="p",job="other",node="n1",version="2026a"}', values: '1x70'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples: []
  - name: jobs are rescheduled some time after a rolling update of the time zone data
    interval: 1m
    input_series:
      - {series: 'scheduled_db_time_zone_data_info{namespace="p",job="scheduled-db",node="n1",version="2026f"}', values: '1x70'}
      - {series: 'scheduled_db_time_zone_data_info{namespace="p",job="scheduled-db",node="n2",version="2026a"}', values: '1x19 stale'}
      - {series: 'scheduled_db_time_zone_data_info{namespace="p",job="scheduled-db",node="n2",version="2026f"}', values: '_x20 1x50'}
      - {series: 'scheduled_db_time_zone_affected_jobs{namespace="p",job="scheduled-db",node="n1"}', values: '4x39 0x30'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 29m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 31m
        exp_samples:
          - {labels: '{alertname="ScheduledDbJobsNeedRescheduling"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 41m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples: []
  - name: a calendar runs out of dates and is renewed
    interval: 1m
    input_series:
      - {series: 'scheduled_db_calendars_expiring{namespace="p",job="scheduled-db",node="n1"}', values: '1x64 0x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 62m
        exp_samples:
          - {labels: '{alertname="ScheduledDbCalendarExpiring"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 70m
        exp_samples: []
  - name: one job is unhealthy for changing reasons, and recovers
    interval: 1m
    input_series:
      - {series: 'scheduled_db_jobs_unhealthy{namespace="p",job="scheduled-db",node="n1",reason="failing"}', values: '1x5 0x20'}
      - {series: 'scheduled_db_jobs_unhealthy{namespace="p",job="scheduled-db",node="n1",reason="failed"}', values: '0x5 1x9 0x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="ScheduledDbJobsUnhealthy"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 17m
        exp_samples: []
  - name: only a lagging node sees an unhealthy job
    interval: 1m
    input_series:
      - {series: 'scheduled_db_jobs_unhealthy{namespace="p",job="scheduled-db",node="n1",reason="failed"}', values: '1x20'}
      - {series: 'scheduled_db_jobs_unhealthy{namespace="p",job="scheduled-db",node="n2",reason="failed"}', values: '0x20'}
      - {series: 'scheduled_db_jobs_unhealthy{namespace="p",job="scheduled-db",node="n3",reason="failed"}', values: '0x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples: []
