# Runs each stage of .ci/run on its own machine. To reproduce a failure, run .ci/run STAGE.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  stage:
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        stage: [check, unit, integration, upgrade, typescript, python, installation, faults]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container:
      # Debian 12 with Git and curl. Tests create network namespaces, mount small volumes and kill process trees.
      image: buildpack-deps:bookworm
      options: --privileged --init
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v7
        with:
          # The upgrade stage builds the previous release from the history.
          fetch-depth: 0
          persist-credentials: false
      - name: Let the container's user read the repository
        run: git config --system --add safe.directory '*'
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run ${{ matrix.stage }}
      - uses: actions/upload-artifact@v7
        if: failure() || hashFiles('target/reruns/verdicts') != ''
        with:
          name: logs-${{ matrix.stage }}
          path: |
            target/*.log
            target/reruns
          if-no-files-found: ignore
