# Tests and publishes a version tag. scripts/publish has the logic and a dry run; docs/releasing.md has the setup.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

concurrency: publish-${{ github.ref }}

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  # The tests run packages from public registries, so this job has no permission to publish.
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
      pages: read
    container:
      image: buildpack-deps:bookworm
      options: --init
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Let the container's user read the repository
        run: git config --system --add safe.directory '*'
      - id: pages
        uses: actions/configure-pages@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Build and test the files
        env:
          DOCS_URL: ${{ steps.pages.outputs.base_url }}
          DEBFULLNAME: ${{ vars.DEBFULLNAME }}
          DEBEMAIL: ${{ vars.DEBEMAIL }}
        run: |
          . .ci/install.sh
          install_node
          install_tools scripts/lib/tools.txt
          scripts/publish build "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v5
        with:
          name: release
          path: target/release
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v4
        with:
          path: target/site
          retention-days: 30

  upload:
    needs: [ci, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v5
        with:
          name: release
          path: target/release
      - run: scripts/publish upload "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}

  site:
    needs: upload
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
