# Applies namePrefix to the environment variables whose entire value is a Service name.
nameReference:
  - kind: Service
    fieldSpecs:
      - kind: Deployment
        path: spec/template/spec/containers/env/value
