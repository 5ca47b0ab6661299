name: CI

on:
  push:
    branches: [main]
  pull_request:

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

permissions:
  contents: read

jobs:
  verify:
    # This runner has Maven and a browser, so it does not need the Debian packages that .ci/run installs.
    runs-on: ubuntu-24.04
    timeout-minutes: 90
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
      - run: mvn -B verify
      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports
          path: target/*-reports
          retention-days: 14

  archive:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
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
      - run: mvn -B -Prelease -Dmaven.test.skip package
      - uses: actions/upload-artifact@v6
        with:
          name: archive
          path: target/release/*.zip
          retention-days: 3

  start:
    name: Start the archive on ${{ matrix.system }}
    needs: archive
    strategy:
      fail-fast: false
      matrix:
        include:
          - { system: windows-2025, command: ./start.cmd }
          - { system: macos-15, command: ./start.sh }
          - { system: macos-15-intel, command: ./start.sh }
          - { system: ubuntu-24.04-arm, command: ./start.sh }
    runs-on: ${{ matrix.system }}
    timeout-minutes: 20
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@v6
        with:
          name: archive
      - name: Start the demonstration and check its health
        run: |
          unzip -q hito-*.zip
          cd hito-*/
          ${{ matrix.command }} > ../hito.log 2>&1 &
          curl --fail --silent --retry 120 --retry-delay 5 --retry-all-errors http://127.0.0.1:8080/actuator/health/readiness
          curl --fail --silent --output /dev/null http://127.0.0.1:8080/sign-in
      - name: Show the log
        if: always()
        run: cat hito.log
