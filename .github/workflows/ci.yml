name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"

permissions:
  contents: read

jobs:
  build:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      - name: Build and test
        run: .ci/run

  # What takes too long for every change. Each line is a job of its own.
  weekly:
    if: github.event_name == 'schedule'
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: Every test in full
            run: .ci/run exhaustive
          - name: New seeds
            run: ./lab soak --seeds 100 --seed "${GITHUB_RUN_NUMBER}000"
          - name: Mutation tests of the exercises
            run: ./mvnw -B -ntp -Ppit -pl :understudy-exercises -am test
          - name: All mistakes of the projects
            run: ./lab exercises check p1 p2 p3
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      - run: ${{ matrix.run }}
