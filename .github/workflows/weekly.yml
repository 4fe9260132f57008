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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: "lts/*"
      - name: Install stable Rust
        run: rustup toolchain install stable --no-self-update && rustup default stable
      - name: Test
        run: cargo xtask test
      - name: Keep the screenshots of failed and flaky tests
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Install Rust
        run: rustup toolchain install "$RUST" --profile minimal && rustup default "$RUST"
      - name: Search
        run: cargo xtask ci search "$GITHUB_RUN_NUMBER" "$PART" "$RUNS"
        env:
          PART: ${{ matrix.part }}
          RUNS: 1000000
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Install Rust
        run: rustup toolchain install "$RUST" --profile minimal && rustup default "$RUST"
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          merge-multiple: true
      - name: Add up what happened, and report broken promises
        run: cargo xtask ci report-search
        env:
          GH_TOKEN: ${{ github.token }}
