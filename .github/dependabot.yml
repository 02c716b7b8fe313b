# Minor and patch updates share one pull request per ecosystem, because each pull request runs all of CI.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      maven:
        update-types: [minor, patch]
    ignore:
      # The starter is compiled and tested against two major versions.
      - dependency-name: org.springframework*
        update-types: ["version-update:semver-major"]
  - package-ecosystem: npm
    directories:
      - /
      - /modules/testing/bench/node
      - /modules/testing/installation/nestjs
      - /site
    schedule:
      interval: weekly
    groups:
      npm:
        update-types: [minor, patch]
  # The Dockerfile's base images need no entry, because their tags follow the patches.
  - package-ecosystem: docker
    directories:
      - /k8s/base/monitoring/*
      - /k8s/components/**/*
    schedule:
      interval: weekly
    groups:
      images:
        update-types: [minor, patch]
    ignore:
      - dependency-name: scheduled-db
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    groups:
      actions:
        update-types: [minor, patch]
