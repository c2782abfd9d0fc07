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
        if: github.event_name != 'schedule'
        run: .ci/run
      - name: Play new seeds, once a week
        if: github.event_name == 'schedule'
        run: ./lab soak --seeds 100 --seed "${{ github.run_number }}000"
