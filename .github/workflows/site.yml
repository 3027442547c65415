name: Site

on:
  push:
    branches: [main]

permissions:
  contents: read

# Without this, a step in a container runs with sh.
defaults: { run: { shell: bash } }

concurrency: site

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: pip install -r build/site/requirements.txt
      - run: SOURCE_URL=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_SHA make site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/site

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
