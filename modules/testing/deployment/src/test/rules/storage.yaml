# Checks that each alert in the rule file of the same name fires, but not too early and not in similar harmless cases.
rule_files: [../../../../../../k8s/base/monitoring/prometheus/rules/storage.yaml]
evaluation_interval: 1m
tests:
  - name: a disk is full
    interval: 1m
    input_series:
      - {series: 'scheduled_db_storage_full{namespace="p",job="scheduled-db",node="n1"}', values: '0 1x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="ScheduledDbStorageFull"}', value: 1}
  - name: the cluster continues without a node whose disk is full
    interval: 1m
    input_series:
      - {series: 'scheduled_db_storage_full{namespace="p",job="scheduled-db",node="n1"}', values: '0 1x20'}
      - {series: 'scheduled_db_healthy{namespace="p",job="scheduled-db",node="n1"}', values: '1 0x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="ScheduledDbNodeOutOfSpace"}', value: 1}
  - name: executions are held, first briefly
    interval: 1m
    input_series:
      - {series: 'scheduled_db_storage_hold{namespace="p",job="scheduled-db",node="n1"}', values: '0 1 0x4 1x10'}
      - {series: 'scheduled_db_storage_hold{namespace="p",job="scheduled-db",node="n2"}', values: '0 1 0x4 1x10'}
    promql_expr_test:
      - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[10m]))
        eval_time: 8m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="ScheduledDbStorageHold"}', value: 1}
  - name: a disk is nearly full
    interval: 1m
    input_series:
      - {series: 'scheduled_db_disk_used_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.75x15'}
      - {series: 'scheduled_db_disk_limit_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.8x15'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="ScheduledDbDiskNearLimit"}', value: 1}
  - name: other programs fill most of a large disk, but plenty of space is free
    interval: 1m
    input_series:
      - {series: 'scheduled_db_disk_used_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.96+0.000001x200'}
      - {series: 'scheduled_db_disk_limit_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.999x200'}
      - {series: 'scheduled_db_disk_limit_usage_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.01x200'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3h
        exp_samples: []
  - name: other programs leave too little space on a large disk
    interval: 1m
    input_series:
      - {series: 'scheduled_db_disk_used_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.9987x15'}
      - {series: 'scheduled_db_disk_limit_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.999x15'}
      - {series: 'scheduled_db_disk_limit_usage_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.93x15'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="ScheduledDbDiskNearLimit"}', value: 1}
  - name: other programs will fill a large disk in three hours
    interval: 1m
    input_series:
      - {series: 'scheduled_db_disk_used_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.8+0.001x50'}
      - {series: 'scheduled_db_disk_limit_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.999x50'}
      - {series: 'scheduled_db_disk_limit_usage_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.01x50'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="ScheduledDbDiskFullSoon"}', value: 1}
  - name: a node that doesn't serve yet has no limit
    interval: 1m
    input_series:
      - {series: 'scheduled_db_disk_used_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.2x75'}
      - {series: 'scheduled_db_disk_limit_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0x75'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1h10m
        exp_samples: []
  - name: a disk fills up by a tenth in six hours
    interval: 1m
    input_series:
      - {series: 'scheduled_db_disk_used_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.45+0.00028x200'}
      - {series: 'scheduled_db_disk_limit_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.8x200'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3h
        exp_samples:
          - {labels: '{alertname="ScheduledDbDiskFillsUp"}', value: 1}
  - name: a disk will be full in five hours
    interval: 1m
    input_series:
      - {series: 'scheduled_db_disk_used_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.6+0.001x50'}
      - {series: 'scheduled_db_disk_limit_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.8x50'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="ScheduledDbDiskFullSoon"}', value: 1}
  - name: a disk fills up but is far from full
    interval: 1m
    input_series:
      - {series: 'scheduled_db_disk_used_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.1+0.00028x200'}
      - {series: 'scheduled_db_disk_limit_ratio{namespace="p",job="scheduled-db",node="n1"}', values: '0.8x200'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3h
        exp_samples: []
  - name: jobs are refused at a limit
    interval: 1m
    input_series:
      - {series: 'scheduled_db_refusals_total{namespace="p",job="scheduled-db",node="n1",reason="capacity"}', values: '0x5 3x25'}
      - {series: 'scheduled_db_refusals_total{namespace="p",job="scheduled-db",node="n1",reason="not-found"}', values: '0+12x30'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="ScheduledDbCapacityRefusals"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 23m
        exp_samples: []
  - name: damaged data is quarantined
    interval: 1m
    input_series:
      - {series: 'scheduled_db_quarantine_bytes{namespace="p",job="scheduled-db",node="n1"}', values: '0 4096x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="ScheduledDbDataQuarantined"}', value: 1}
  - name: replicas keep differing
    interval: 1m
    input_series:
      - {series: 'scheduled_db_replicas_differ{namespace="p",job="scheduled-db",node="n1"}', values: '0 1x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="ScheduledDbReplicasDiffer"}', value: 1}
  - name: hourly backups stop after the second, and a restart reports 0 briefly
    interval: 5m
    input_series:
      - {series: 'scheduled_db_backup_last_success_timestamp_seconds{namespace="p",statefulset="scheduled-db"}', values: '0x11 3600x13 0 3600x30'}
      - {series: 'scheduled_db_backup_interval_seconds{namespace="p",statefulset="scheduled-db"}', values: '3600x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3h29m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3h32m
        exp_samples:
          - {labels: '{alertname="ScheduledDbBackupOverdue"}', value: 1}
  - name: the backup pod disappears
    interval: 5m
    input_series:
      - {series: 'scheduled_db_backup_last_success_timestamp_seconds{namespace="p",statefulset="scheduled-db"}', values: '600x3 stale'}
      - {series: 'scheduled_db_backup_interval_seconds{namespace="p",statefulset="scheduled-db"}', values: '3600x3 stale'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h39m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h42m
        exp_samples:
          - {labels: '{alertname="ScheduledDbBackupOverdue"}', value: 1}
  - name: an expected backup never runs, although another cluster's does
    interval: 1m
    input_series:
      - {series: 'scheduled_db_backup_age_seconds{namespace="p",job="scheduled-db",node="n1"}', values: '1800000000+60x99'}
      - {series: 'scheduled_db_backup_max_age_seconds{namespace="p",job="scheduled-db",node="n1"}', values: '90000x99'}
      - {series: 'scheduled_db_backup_age_seconds{namespace="p",job="scheduled-db",node="n2"}', values: '1800000000+60x99'}
      - {series: 'scheduled_db_backup_max_age_seconds{namespace="p",job="scheduled-db",node="n2"}', values: '90000x99'}
      - {series: 'scheduled_db_backup_last_success_timestamp_seconds{namespace="p",statefulset="other"}', values: '0x99'}
      - {series: 'scheduled_db_backup_interval_seconds{namespace="p",statefulset="other"}', values: '86400x99'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 29m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 31m
        exp_samples:
          - {labels: '{alertname="ScheduledDbBackupMissing"}', value: 1}
  - name: no backup is expected
    interval: 1m
    input_series:
      - {series: 'scheduled_db_backup_age_seconds{namespace="p",job="scheduled-db",node="n1"}', values: '1800000000+60x99'}
      - {series: 'scheduled_db_backup_max_age_seconds{namespace="p",job="scheduled-db",node="n1"}', values: '0x99'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  - name: the node that served the last backup is removed
    interval: 1m
    input_series:
      - {series: 'scheduled_db_backup_age_seconds{namespace="p",job="scheduled-db",node="n1"}', values: '0+60x9 stale'}
      - {series: 'scheduled_db_backup_max_age_seconds{namespace="p",job="scheduled-db",node="n1"}', values: '3600x9 stale'}
      - {series: 'scheduled_db_backup_age_seconds{namespace="p",job="scheduled-db",node="n2"}', values: '1800000000+60x99'}
      - {series: 'scheduled_db_backup_max_age_seconds{namespace="p",job="scheduled-db",node="n2"}', values: '3600x99'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 89m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 92m
        exp_samples:
          - {labels: '{alertname="ScheduledDbBackupMissing"}', value: 1}
  - name: upgraded nodes have served no backup yet, but the pod has stored one
    interval: 1m
    input_series:
      - {series: 'scheduled_db_backup_age_seconds{namespace="p",job="kubernetes-pods",pod="scheduled-db-0"}', values: '1800000000+60x99'}
      - {series: 'scheduled_db_backup_max_age_seconds{namespace="p",job="kubernetes-pods",pod="scheduled-db-0"}', values: '90000x99'}
      - {series: 'scheduled_db_backup_last_success_timestamp_seconds{namespace="p",statefulset="scheduled-db"}', values: '0x99'}
      - {series: 'scheduled_db_backup_interval_seconds{namespace="p",statefulset="scheduled-db"}', values: '86400x99'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 90m
        exp_samples: []
  - name: the archiver is up to date, but its uploads fail
    interval: 1m
    input_series:
      - {series: 'scheduled_db_backup_age_seconds{namespace="p",job="scheduled-db",node="n1"}', values: '3x99'}
      - {series: 'scheduled_db_backup_max_age_seconds{namespace="p",job="scheduled-db",node="n1"}', values: '300x99'}
      - {series: 'scheduled_db_backup_last_success_timestamp_seconds{namespace="p",statefulset="scheduled-db"}', values: '0+60x10 600x88'}
      - {series: 'scheduled_db_backup_interval_seconds{namespace="p",statefulset="scheduled-db"}', values: '60x99'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 44m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 47m
        exp_samples:
          - {labels: '{alertname="ScheduledDbBackupOverdue"}', value: 1}
  - name: the archiver's pod disappears, which raises one alert
    interval: 1m
    input_series:
      - {series: 'scheduled_db_backup_age_seconds{namespace="p",job="scheduled-db",node="n1"}', values: '3x10 60+60x88'}
      - {series: 'scheduled_db_backup_max_age_seconds{namespace="p",job="scheduled-db",node="n1"}', values: '300x99'}
      - {series: 'scheduled_db_backup_last_success_timestamp_seconds{namespace="p",statefulset="scheduled-db"}', values: '0+60x10 stale'}
      - {series: 'scheduled_db_backup_interval_seconds{namespace="p",statefulset="scheduled-db"}', values: '60x10 stale'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 44m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 47m
        exp_samples:
          - {labels: '{alertname="ScheduledDbBackupOverdue"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 90m
        exp_samples:
          - {labels: '{alertname="ScheduledDbBackupOverdue"}', value: 1}
