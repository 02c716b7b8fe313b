# A suspended CronJob, which serves only as the template of the Jobs. Its schedule is never used.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: cleanup
spec:
  suspend: true
  schedule: "@yearly"
  # A finished Job must remain until the worker has read its outcome.
  successfulJobsHistoryLimit: 100
  failedJobsHistoryLimit: 100
  jobTemplate:
    spec:
      # Scheduled-DB makes the retries.
      backoffLimit: 0
      ttlSecondsAfterFinished: 86400
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 65534
            seccompProfile:
              type: RuntimeDefault
          containers:
            - name: cleanup
              image: debian:trixie-slim
              command: [sh, -c, echo Cleaning up]
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop: [ALL]
