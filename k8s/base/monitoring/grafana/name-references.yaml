# Declares additional name references, so that kustomize applies an overlay's prefix to them.
nameReference:
  - kind: Service
    fieldSpecs:
      - kind: Deployment
        path: spec/template/spec/containers/env/value
