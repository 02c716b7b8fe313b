commands:
  resize:
    # Stands in for real work. A job whose worker is killed runs again, so the work must be safe to repeat.
    run: sleep 0.3 && touch "thumbnails/$SCHEDULED_JOB_ID"
