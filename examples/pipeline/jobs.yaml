# The order doesn't matter: apply creates each job after its predecessors.
- id: sales-report
  after: [transform-eu, transform-us, transform-asia]
  queue: pipeline
  handler: report

- id: sales-export
  cron_expression: 0 2 * * *
  time_zone: Europe/Berlin
  queue: pipeline
  handler: export

- id: transform-eu
  after: [sales-export]
  queue: pipeline
  handler: transform
  payload: eu

- id: transform-us
  after: [sales-export]
  queue: pipeline
  handler: transform
  payload: us

- id: transform-asia
  after: [sales-export]
  queue: pipeline
  handler: transform
  payload: asia
  retry: {max_attempts: 1}
