# Plays nine million random runs each night, on nine machines. All that they share is a range of
# seeds. If a promise breaks, an issue says how to see it. Actions are pinned by commit.
name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions: {}

env:
  RUST: "1.95.0"
  CARGO_TERM_COLOR: never

jobs:
  hunt:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
    strategy:
      fail-fast: false
      matrix:
        part: [0, 1, 2, 3, 4, 5, 6, 7]
        include:
          # Pre-vote and check-quorum can mask liveness bugs, so some parts run without them.
          - part: 4
            options: --rule pre-vote=off
          - part: 5
            options: --rule check-quorum=off
          - part: 6
            options: --rule pre-vote=off --rule check-quorum=off
          - part: 7
            options: --rule pre-vote=off --rule check-quorum=off
          # The same decisions, but written in the language of visitors.
          - part: 8
            options: --code crates/dsl/tests/right.txt
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - name: Install Rust
        run: |
          rustup toolchain install "$RUST" --profile minimal
          rustup default "$RUST"
      - name: Build
        run: cargo build --locked --package replay
      - name: Hunt
        # Seeds have 32 bits, which is enough for 450 nights of nine parts.
        run: |
          first=$(( (GITHUB_RUN_NUMBER % 450 * 9 + PART) * 1000000 ))
          target/debug/replay hunt --seeds "$first..$((first + 1000000))" $OPTIONS 2>&1 | tee "part-$PART.txt"
        shell: bash
        env:
          PART: ${{ matrix.part }}
          OPTIONS: ${{ matrix.options }}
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
      issues: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          merge-multiple: true
      - name: Add up what happened
        run: |
          awk '$2 == "at" && $3 == "least" {
                 count = $1; $1 = $2 = $3 = $4 = ""; sum[$0] += count
               }
               END { for (name in sum) printf "%15d %s\n", sum[name], name }' part-*.txt |
            sort --reverse --numeric-sort | sed 's/^/    /' >> "$GITHUB_STEP_SUMMARY"
      - name: Report broken promises
        run: |
          grep --after-context=2 --extended-regexp '^(broken|stuck|too rare):|this run was:' part-*.txt > found.txt || exit 0
          {
            echo "Last night's random runs went wrong. Put the text after \`replay\` behind \`?s=\` in the"
            echo "address of the sandbox to see a run, or print it with \`cargo run -p replay -- <text>\`."
            echo "Where only a seed N is named, use \`cargo run -p replay -- hunt --seeds N..N+1\`."
            echo "Parts 4 to 8 also need their options from \`.github/workflows/nightly.yml\`."
            echo
            sed 's/^/    /' found.txt
          } > body.md
          gh issue create --repo "$GITHUB_REPOSITORY" --title "A random run broke a promise" --body-file body.md
        env:
          GH_TOKEN: ${{ github.token }}
