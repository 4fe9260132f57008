# Checks every push, and publishes main to GitHub Pages when all checks pass.
# Actions are pinned by commit, with the release in a comment.
name: pages

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions: {}

# One run at a time. A publication that has started is finished before the newest one that waits.
concurrency:
  group: pages-${{ github.ref }}
  cancel-in-progress: false

env:
  RUST: "1.100.1"
  CARGO_TERM_COLOR: always

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: "26"
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            ~/.cargo/registry
            target
          key: ${{ runner.os }}-${{ env.RUST }}-test-${{ hashFiles('Cargo.lock') }}
      - name: Install Rust
        run: rustup toolchain install "$RUST" --profile minimal --component rustfmt --component clippy && rustup default "$RUST"
      - name: Install a Korean font for the browser tests
        run: sudo apt-get update && sudo apt-get install --yes fonts-noto-cjk
      - name: Test
        run: cargo xtask test --release
      - name: Keep the screenshots of failed and flaky tests
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-results
          path: end2end/test-results
          if-no-files-found: ignore

  build:
    needs: test
    if: github.event_name != 'pull_request' && github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
      # configure-pages reads the address of the site.
      pages: read
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: "26"
      # The dependencies of the job before.
      - uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            ~/.cargo/registry
            target
          key: ${{ runner.os }}-${{ env.RUST }}-test-${{ hashFiles('Cargo.lock') }}
      - name: Install Rust
        run: rustup toolchain install "$RUST" --profile minimal && rustup default "$RUST"
      - name: Read the address (needs Settings → Pages → Source → GitHub Actions)
        id: pages
        uses: actions/configure-pages@45bfe0192ca1faeb007ade9deae92b16b8254a0d # v6.0.0
      - name: Build
        run: cargo xtask dist --site "$SITE"
        env:
          SITE: ${{ steps.pages.outputs.base_url }}
      - name: Keep the files of the previous build
        continue-on-error: true
        run: cargo xtask ci keep-previous-build "$SITE"
        env:
          SITE: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: dist

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
