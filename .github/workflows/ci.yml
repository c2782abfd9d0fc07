name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"

permissions:
  contents: read

env:
  LAST_RELEASE: 0d4d6934d0d9f5b6486107e3513bd6429501c37b # 2.0.0, as in LastRelease.java
  UNDERSTUDY_UPGRADE_TESTS: required # the rolling upgrade from that commit fails instead of being skipped

# The Linux jobs name their image, because they use its PostgreSQL and Chromium.
jobs:
  # The steps of .ci/run, next to each other.
  build:
    if: github.event_name != 'schedule'
    name: ${{ matrix.step }}
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    strategy:
      fail-fast: false
      matrix:
        step: [checks, tests, archive, library, installed, lint, later-jdk]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-node@v5
        with:
          node-version: "26"
      - run: git fetch --depth=1 origin "$LAST_RELEASE"
        if: matrix.step == 'tests'
      - run: .ci/run ${{ matrix.step }}

  # What a learner does first: one scenario, one notebook, one exercise.
  platform:
    if: github.event_name != 'schedule'
    name: ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        include:
          - os: windows-latest
            lab: .\lab.cmd
          - os: macos-latest
            lab: ./lab
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: ${{ matrix.lab }} sim zombie-leader --seed 42
      - run: ${{ matrix.lab }} notebooks --run "00"
      - run: ${{ matrix.lab }} exercises check "01"

  # What takes too long for every change. Each line is a job of its own.
  weekly:
    if: github.event_name == 'schedule'
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: Every test in full
            run: .ci/run exhaustive
          - name: Two bundles for Maven Central
            run: .ci/run bundle
          - name: The tour and a chapter in IJava
            run: .ci/run ijava
          - name: New seeds
            run: ./lab soak --seeds 1000 --seed "${GITHUB_RUN_NUMBER}000"
          - name: Mutation tests of the exercises
            run: ./mvnw -B -ntp -Ppit -pl :understudy-exercises -am test
          - name: All mistakes of the projects
            run: ./lab exercises check p1 p2 p3
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-node@v5
        with:
          node-version: "26"
      - run: git fetch --depth=1 origin "$LAST_RELEASE"
      - run: ${{ matrix.run }}
