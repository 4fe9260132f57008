# Plays nine million random runs each week, on nine machines. All that they share is a range of
# seeds. If a promise breaks, an issue says how to see it. It also runs the README's test command
# as a newcomer would. Nothing is published from here. Actions are pinned by commit.
name: weekly

on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions: {}

env:
  RUST: "1.100.1"
  CARGO_TERM_COLOR: never

jobs:
  newcomer:
    strategy:
      fail-fast: false
      matrix:
        # The release is tested on `ubuntu-latest`, so this job meets a new Ubuntu first.
        os: [ubuntu-latest, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: "lts/*"
      - name: Install stable Rust
        run: rustup toolchain install stable --no-self-update && rustup default stable
      - name: Test
        run: cargo xtask test
      - name: Keep the screenshots of failed and flaky tests
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-results-${{ matrix.os }}
          path: end2end/test-results
          if-no-files-found: ignore

  hunt:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
    strategy:
      fail-fast: false
      matrix:
        part: [0, 1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - name: Install Rust
        run: rustup toolchain install "$RUST" --profile minimal && rustup default "$RUST"
      - name: Search
        run: cargo xtask ci search "$GITHUB_RUN_NUMBER" "$PART" "$RUNS"
        env:
          PART: ${{ matrix.part }}
          RUNS: 1000000
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: always()
        with:
          name: part-${{ matrix.part }}
          path: part-*.txt

  sum:
    needs: hunt
    if: always()
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      issues: write
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - name: Install Rust
        run: rustup toolchain install "$RUST" --profile minimal && rustup default "$RUST"
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          merge-multiple: true
      - name: Add up what happened, and report broken promises
        run: cargo xtask ci report-search
        env:
          GH_TOKEN: ${{ github.token }}
