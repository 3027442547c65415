# CONTRIBUTING.md lists the release steps and the secrets.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

# Without this, a step in a container runs with sh.
defaults: { run: { shell: bash } }

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  dist:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - run: .github/install-maven
      - run: build/prepare-release "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      # That script needs GNU sed, so the next job applies its changes as a patch.
      - run: mkdir -p target && git diff >target/release.patch
      # Without the repository, the changed POMs do not mark the commit as dirty.
      - run: rm -rf .git && REVISION=$GITHUB_SHA make dist
      - uses: actions/upload-artifact@v7
        with:
          name: dist
          path: |
            target/inorder-*.tar.gz
            target/release.patch

  # jlink makes a runtime only for the platform that it runs on.
  node:
    needs: dist
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, macos-15-intel]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: target
      - run: git apply target/release.patch
      - run: pip install build hatchling && python build/node-packages --release
      - name: Leave the package that has no platform to one runner
        if: matrix.runner != 'ubuntu-24.04'
        run: rm target/packages/inorder-node-[0-9]*.tgz
      - name: Run the demo from the wheel
        working-directory: ${{ runner.temp }}
        run: pip install "$GITHUB_WORKSPACE"/target/packages/python/*.whl && inorder demo
      - uses: actions/upload-artifact@v7
        with:
          name: node-${{ matrix.runner }}
          path: target/packages

  maven:
    needs: node
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    environment: release
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          server-id: central
          server-username-env-var: CENTRAL_USERNAME
          server-password-env-var: CENTRAL_PASSWORD
      - run: .github/install-maven
      - run: build/prepare-release "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - name: Sign the libraries and upload them to Maven Central
        env:
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          MAVEN_GPG_KEY: ${{ secrets.MAVEN_GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.MAVEN_GPG_PASSPHRASE }}
        # The libraries, their dependencies and their parents are the public artifacts.
        run: mvn -B -T1 deploy -Prelease -Dquick -pl :inorder-spring-boot-embedded,:inorder-test -am

  # PyPI and npm trust this workflow's identity, so neither needs a token.
  pypi:
    needs: maven
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: release
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: build/prepare-release "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - uses: actions/download-artifact@v8
        with: &node-packages
          pattern: node-*
          path: target/packages
          merge-multiple: true
      - run: pipx run build --outdir ../../target/packages/python
        working-directory: libraries/python # In the checkout's root, build is also a folder.
      - uses: pypa/gh-action-pypi-publish@release/v1
        with:
          packages-dir: target/packages/python
          skip-existing: true # A rerun continues after the files that were uploaded.

  npm:
    needs: maven
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: release
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: build/prepare-release "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - uses: actions/download-artifact@v8
        with: *node-packages
      - run: npm ci --no-audit --no-fund && npm pack --pack-destination ../../target/packages
        working-directory: libraries/typescript
      # Each package follows those that it depends on. A rerun continues after the published ones.
      - name: Publish the packages
        run: |
          version=${GITHUB_REF_NAME#v}
          for name in inorder-node-{linux,darwin}-{x64,arm64} inorder-node inorder; do
            [ -n "$(npm view "$name@$version" version)" ] || npm publish "./target/packages/$name-$version.tgz"
          done

  images:
    needs: maven
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: build/prepare-release "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - name: Build the images, then push them
        env:
          TOKEN: ${{ github.token }}
        run: |
          images=()
          for service in producer-service consumer-service relay-worker node; do
            image=ghcr.io/${GITHUB_REPOSITORY,,}/$service:${GITHUB_REF_NAME#v}
            docker build --target "$service" --tag "$image" \
              --label "org.opencontainers.image.revision=$GITHUB_SHA" \
              --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
            images+=("$image")
          done
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          for image in "${images[@]}"; do docker push "$image"; done

  package:
    needs: images
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: *node-packages
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: target/packages
      - name: Draft the release
        working-directory: target/packages
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum inorder-*.tar.gz >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" inorder-*.tar.gz SHA256SUMS --draft --verify-tag \
            --title "Inorder ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
