name: verify

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

jobs:
  plan:
    runs-on: ubuntu-24.04
    outputs:
      shards: ${{ steps.list.outputs.shards }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        env:
          ALL: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
        run: |
          shards=$(./verify --list | awk -v all="$ALL" 'all == "true" || $2 != "nightly" { print $1 }' | jq -cRn '[inputs]')
          echo "shards=$shards" >>"$GITHUB_OUTPUT"

  shard:
    name: ${{ matrix.shard }}
    needs: plan
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.plan.outputs.shards) }}
    steps:
      - uses: actions/checkout@v7
        with:
          # The upgrade scenarios build the previous release.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      # Runs the JavaScript linters and installs the OpenAPI linter.
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
      # Provides the PostgreSQL versions that Ubuntu does not package.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # Root installs the packages and creates the network namespaces. The servers run as another user.
      - name: Run the shard
        env:
          SHARD: ${{ matrix.shard }}
        run: |
          chmod o+x "$HOME"
          sudo env CI=true PATH="$PATH" JAVA_HOME="$JAVA_HOME" MAVEN_OPTS="-Dmaven.repo.local=$HOME/.m2/repository" \
            ./verify --shard "$SHARD"
      - name: Make the logs readable
        if: failure()
        run: sudo chown -R "$USER" target/verify
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: ${{ matrix.shard }}
          path: target/verify

  # Tries new seeds in every run. It is separate from the shards, whose results depend only on the commit.
  seed-search:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: ./bench simulate --from "$((GITHUB_RUN_NUMBER * 5000))" --seeds 5000
