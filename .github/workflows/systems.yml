# Checks the code, runs the tests and builds the app on Linux, Windows and macOS.
# The long tests run weekly, for a tag, and if you start the workflow yourself.
# For a tag, it attaches the three apps to a release.
name: Test and build

on:
  push:
    branches: [main]
    tags: ["**"]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    name: style, types and imports
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The version of raftviz counts all commits.
          persist-credentials: false

      - uses: actions/setup-python@v7
        with:
          python-version: "3.11" # mypy checks the code for the oldest supported version.

      - run: python3 -m pip install --editable ".[dev]"
      - run: ruff check
      - run: ruff format --check
      - run: mypy
      - run: lint-imports

  all:
    name: all stages of .ci/run
    if: github.ref_type == 'tag' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    container:
      image: debian:12 # The script installs packages of Debian.
      options: --init --shm-size 2g # for tests that end processes, and for the browsers
    timeout-minutes: 180
    env:
      DEBIAN_FRONTEND: noninteractive
      LANG: C.UTF-8
    steps:
      - name: Prepare the container
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends bzip2 ca-certificates git python3-venv
          git config --global --add safe.directory "$GITHUB_WORKSPACE"

      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The version of raftviz counts all commits.
          persist-credentials: false

      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none

      - run: .ci/run all

  system:
    name: ${{ matrix.task }} on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        task: [test, build]
        os: [ubuntu-latest, windows-latest, macos-latest]
        include:
          # An app starts only on systems that are at least as new as the one that built it.
          - { task: build, os: ubuntu-latest, container: "ubuntu:22.04" }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    timeout-minutes: 90
    steps:
      - name: Prepare the container
        if: matrix.container
        env:
          DEBIAN_FRONTEND: noninteractive
        run: |
          apt-get update
          # python3-tk brings the libraries that the standard modules of Python need.
          apt-get install --yes --no-install-recommends binutils ca-certificates git python3-tk sudo
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          # The Python in the runner's own cache needs a newer C library than the container has.
          mkdir /opt/tools
          echo AGENT_TOOLSDIRECTORY=/opt/tools >>"$GITHUB_ENV"

      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The version of raftviz counts all commits.
          persist-credentials: false

      - uses: actions/setup-python@v7
        with:
          python-version: "3.14"

      - uses: actions/setup-go@v7
        if: matrix.task == 'test'
        with:
          go-version: stable
          cache: false # The tests download no modules.

      - name: Install the libraries that Qt needs
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          python3 -c 'from raftviz.bootstrap.plan import *; print(*QT_LIBRARIES, *X11_LIBRARIES, *WAYLAND_LIBRARIES)' |
            xargs sudo apt-get install --yes --no-install-recommends fonts-dejavu-core

      - name: Run the tests
        if: matrix.task == 'test'
        env:
          RAFTVIZ_REQUIRE_GO: 1 # A test that finds no Go fails instead of being skipped.
          MARKS: ${{ (github.ref_type == 'tag' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'slow' || 'not long' }}
        shell: bash
        run: |
          python3 -m raftviz test
          python3 -m raftviz test --slow -m "$MARKS"

      - name: Build and check the app
        if: matrix.task == 'build'
        shell: bash
        run: |
          python3 -m pip install --editable ".[app]"
          python3 -m app build
          python3 -m app check

      - uses: actions/upload-artifact@v7
        if: matrix.task == 'build'
        with:
          name: raftviz-${{ runner.os }}-${{ runner.arch }}
          path: |
            dist/*.zip
            dist/*.tar.gz
          compression-level: 0 # The archive is already compressed.
          if-no-files-found: error

  release:
    name: attach the apps to the release
    if: github.ref_type == 'tag'
    needs: [check, all, system]
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: raftviz-*
          path: dist
          merge-multiple: true

      - name: Create the release, or add the apps to it
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          tag=$GITHUB_REF_NAME
          apps=(dist/*-linux-* dist/*-windows-* dist/*-macos-*)
          guide=$GITHUB_SERVER_URL/$GH_REPO/blob/$tag/docs/getting-started.md
          # The release already exists if the tag was created on its page, or if this job runs again.
          if gh release view "$tag" >/dev/null 2>&1; then
            gh release upload "$tag" "${apps[@]}" --clobber
          else
            gh release create "$tag" "${apps[@]}" --verify-tag --title "raftviz $tag" \
              --notes "Download the archive for your system, and [install the app]($guide)."
          fi
