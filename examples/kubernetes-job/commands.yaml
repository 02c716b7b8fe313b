commands:
  cleanup:
    run: exec sh /config/run-job.sh cleanup
    environment: {KUBECACHEDIR: /tmp/kubectl}
