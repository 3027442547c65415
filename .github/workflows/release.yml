# CONTRIBUTING.md lists the release steps and the secrets.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  maven:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    environment: release
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          server-id: central
          server-username: CENTRAL_USERNAME
          server-password: CENTRAL_PASSWORD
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
      - run: pipx run build --outdir dist libraries/python
      - uses: pypa/gh-action-pypi-publish@release/v1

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
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: build/prepare-release "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - run: npm ci --no-audit --no-fund && npm publish
        working-directory: libraries/typescript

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
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: .github/install-maven
      - run: build/prepare-release "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      # Without the repository, the changed POMs do not mark the commit as dirty.
      - run: rm -rf .git && REVISION=$GITHUB_SHA make dist
      - name: Draft the release
        working-directory: target
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          package=inorder-${GITHUB_REF_NAME#v}.tar.gz
          sha256sum "$package" >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" "$package" SHA256SUMS --draft --verify-tag \
            --title "Inorder ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
