name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

# Without this, a step in a container runs with sh.
defaults: { run: { shell: bash } }

jobs:
  verify:
    name: mvn verify on PostgreSQL ${{ matrix.postgres }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    # The tests look for programs where Debian installs them. Its Maven only downloads the current one.
    container:
      image: debian:12
      options: --init --shm-size=2g # Chromium and PostgreSQL outgrow Docker's 64 MB.
    strategy:
      fail-fast: false
      matrix:
        postgres: [13, 15, 18] # the oldest supported, Debian 12's, and the newest
    env:
      CI: "true" # a missing program fails its tests instead of skipping them
      LANG: C.UTF-8
      POSTGRES: ${{ matrix.postgres }}
      POSTGRES_BIN: /usr/lib/postgresql/${{ matrix.postgres }}/bin
    steps:
      - name: Install the programs that the tests need
        env:
          DEBIAN_FRONTEND: noninteractive
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git gnupg postgresql-common
          /usr/share/postgresql-common/pgdg/apt.postgresql.org.sh -y
          apt-get install -y --no-install-recommends "postgresql-$POSTGRES" pgbouncer nginx-light \
            chromium chromium-driver python3 python3-psycopg prometheus strace procps \
            libatomic1 maven make
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: .github/install-maven
      - run: mvn verify
      - run: make analyse
        if: matrix.postgres == 15
      - name: Keep the tests' output
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-postgres-${{ matrix.postgres }}
          path: "**/target/*-reports/"
          retention-days: 7

  list-shards:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: echo "names=$(build/shard --list | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"

  shard:
    name: shard ${{ matrix.shard }} on PostgreSQL ${{ matrix.postgres }}
    needs: list-shards
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    # The shards that need Docker run on the runner itself. The disk faults mount a file system.
    container:
      image: ${{ !startsWith(matrix.shard, 'docker-') && 'debian:12' || '' }}
      options: --init --privileged --shm-size=2g
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.list-shards.outputs.names) }}
        postgres: [15]
        include:
          - { shard: producer, postgres: 13 }
          - { shard: producer, postgres: 18 }
          - { shard: consumer, postgres: 13 }
          - { shard: consumer, postgres: 18 }
          - { shard: node, postgres: 13 }
          - { shard: node, postgres: 18 }
          - { shard: spring-boot-4, postgres: 13 }
          - { shard: spring-boot-4, postgres: 18 }
          - { shard: api, postgres: 13 }
          - { shard: api, postgres: 18 }
          - { shard: released-data, postgres: 13 }
          - { shard: released-data, postgres: 18 }
          - { shard: rollbacks, postgres: 13 }
          - { shard: rollbacks, postgres: 18 }
          - { shard: upgrades, postgres: 13 }
          - { shard: upgrades, postgres: 18 }
    env:
      CI: "true"
      LANG: C.UTF-8
      POSTGRES: ${{ matrix.postgres }}
      SHARD: ${{ matrix.shard }}
    steps:
      - name: Install the programs that the tests need
        if: ${{ !startsWith(matrix.shard, 'docker-') }}
        env:
          DEBIAN_FRONTEND: noninteractive
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git gnupg postgresql-common
          /usr/share/postgresql-common/pgdg/apt.postgresql.org.sh -y
          apt-get install -y --no-install-recommends postgresql-13 postgresql-15 postgresql-18 pgbouncer \
            nginx-light chromium chromium-driver python3 python3-venv prometheus strace procps \
            e2fsprogs libatomic1 maven make
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
          echo "POSTGRES_BIN=/usr/lib/postgresql/$POSTGRES/bin" >>"$GITHUB_ENV"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # Some tests build an earlier release.
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - run: .github/install-maven
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Prepare Python
        run: |
          python3 -m venv "$RUNNER_TEMP/python"
          "$RUNNER_TEMP/python/bin/pip" install -r libraries/python/tests/requirements.txt -r build/site/requirements.txt
          printf '%s\n' {INORDER,SITE}"_PYTHON=$RUNNER_TEMP/python/bin/python" >>"$GITHUB_ENV"
          # The examples run python3, and the runner's own lacks psycopg.
          echo "$RUNNER_TEMP/python/bin" >>"$GITHUB_PATH"
      - run: build/shard "$SHARD"
      - name: Keep the tests' output
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.shard }}-${{ matrix.postgres }}
          path: "**/target/*-reports/"
          retention-days: 7

  packages:
    name: Python ${{ matrix.python }} and Node.js
    runs-on: ubuntu-24.04 # It has PostgreSQL.
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        python: ["3.11", "3.15"]
    env:
      CI: "true"
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # InstallIT builds the previous release.
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-python@v7
        with:
          python-version: ${{ matrix.python }}
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: .github/install-maven
      - run: pip install -r libraries/python/tests/requirements.txt
      - run: make packages
      - run: mvn -B verify -Pproof -pl testing/system-tests -am -Dtest=None -Dit.test='InstallIT,PackagesIT,Python*IT,TypeScript*IT,TestKitsIT'

  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Install the linters that the runner lacks
        run: |
          python3 -m venv "$RUNNER_TEMP/linters"
          "$RUNNER_TEMP/linters/bin/pip" install 'ruff==0.16.*' 'mypy==2.3.*' types-jsonschema -r libraries/python/tests/requirements.txt
          GOBIN=$RUNNER_TEMP/linters/bin go install github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
          echo "$RUNNER_TEMP/linters/bin" >>"$GITHUB_PATH"
      - run: make lint
