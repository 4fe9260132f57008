# Makes a release of a tag vX.Y.Z if all checks pass: the site as one file, the site as a zip file,
# and their checksums. Actions are pinned by commit, with the release in a comment.
name: release

on:
  push:
    tags: ["v*"]

permissions: {}

env:
  RUST: "1.95.0"
  CARGO_TERM_COLOR: always

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: "22"
      - name: Install Rust
        run: |
          rustup toolchain install "$RUST" --profile minimal --component rustfmt --component clippy
          rustup default "$RUST"
      - name: Every file names the version of the tag
        run: |
          version="${GITHUB_REF_NAME#v}"
          check() {
            grep -q "$2" "$1" || { echo "::error::$1 does not fit version $version"; exit 1; }
          }
          check Cargo.toml "^version = \"$version\""
          check package.json "\"version\": \"$version\""
          check CITATION.cff "^version: $version$"
          check CHANGELOG.md "^## \[$version\] - 20"
          date="$(sed -n "s/^## \[$version\] - //p" CHANGELOG.md)"
          check CITATION.cff "^date-released: $date$"
          # Stops if Cargo.lock does not fit.
          cargo metadata --locked --format-version 1 > /dev/null
      - name: Install a Korean font for the browser tests
        run: sudo apt-get update && sudo apt-get install --yes fonts-noto-cjk
      - name: Test
        run: cargo xtask test
      - name: Build
        run: cargo xtask release
      - name: Publish
        run: |
          awk -v version="[${GITHUB_REF_NAME#v}]" '/^## / { inside = $2 == version } inside' CHANGELOG.md > notes.md
          gh release create "$GITHUB_REF_NAME" dist-release/* --verify-tag \
            --title "$GITHUB_REF_NAME" --notes-file notes.md
        env:
          GH_TOKEN: ${{ github.token }}
