# Tests and publishes a version tag. scripts/publish has the logic and a dry run; CONTRIBUTING.md has the setup.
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
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Let the container's user read the repository
        run: git config --system --add safe.directory '*'
      - id: pages
        uses: actions/configure-pages@v6
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@v3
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
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/release
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/site
          retention-days: 30

  # Each image is built on its own architecture, because the build runs the program to train its AOT cache.
  image:
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: scripts/publish image "$GITHUB_REF_NAME"
        env:
          PLATFORM: linux/${{ matrix.architecture }}
      - uses: actions/upload-artifact@v7
        with:
          name: image-${{ matrix.architecture }}
          path: target/images
          if-no-files-found: error

  upload:
    needs: [ci, build, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: target/release
      - uses: actions/download-artifact@v8
        with:
          pattern: image-*
          merge-multiple: true
          path: target/images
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
        uses: actions/deploy-pages@v5
