# The handlers of WorkerContractIT for the shell worker. ContractHandlers describes them.
commands:
  quick:
    run: echo "$SCHEDULED_JOB_ID $SCHEDULED_ATTEMPT started" >> events
  obey:
    run: |
      echo checkpoint page 3 >&3
      echo waiting for the lock
      timeout 300 sh -c '
        trap "echo $SCHEDULED_JOB_ID $SCHEDULED_ATTEMPT stopped >> events; exit" TERM
        echo "$SCHEDULED_JOB_ID $SCHEDULED_ATTEMPT started" >> events
        sleep 300 & wait'
      exit 1
  hang:
    run: |
      trap '' TERM
      echo "$SCHEDULED_JOB_ID $SCHEDULED_ATTEMPT started" >> events
      until [ -e release ]; do sleep 0.2; done
      exit 1
    grace_period: 5m
  flood:
    run: "seq -f %0100g 50000; seq 500; echo 'FATAL: disk full'; exit 1"
  await:
    run: '"$PROGRAM" jobs trigger shell-awaited --wait'
