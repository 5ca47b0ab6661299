name: Nightly thorough build

on:
  schedule:
    # 01:17 in Bogotá
    - cron: "17 6 * * *"
  workflow_dispatch:

concurrency:
  group: nightly

permissions:
  contents: read

jobs:
  verify:
    # This runner has Maven and a browser, so it does not need the Debian packages that .ci/run installs.
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    env:
      CI: "true"
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - name: Install Maven 3.10
        working-directory: ${{ runner.temp }}
        run: |
          mvn -B -q dependency:unpack -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=.
          echo "$PWD/apache-maven-3.10.3/bin" >> "$GITHUB_PATH"
      - run: mvn -B verify -Pthorough
      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports
          path: target/*-reports
          retention-days: 14
