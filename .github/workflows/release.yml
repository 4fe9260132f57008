# Makes a release of a tag vX.Y.Z if all checks pass: the site as one file, the site as a zip file,
# `replay` for Linux, macOS and Windows, and their checksums.
# Actions are pinned by commit, with the release in a comment.
name: release

on:
  push:
    tags: ["v*"]

permissions: {}

env:
  RUST: "1.95.0"
  CARGO_TERM_COLOR: always

jobs:
  replay:
    strategy:
      matrix:
        include:
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-gnu }
          - { os: macos-15, target: aarch64-apple-darwin }
          - { os: macos-15-intel, target: x86_64-apple-darwin }
          - { os: windows-2025, target: x86_64-pc-windows-msvc, suffix: .exe }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    permissions:
      contents: read
    defaults:
      run:
        shell: bash
    env:
      TARGET: ${{ matrix.target }}
      BINARY: target/${{ matrix.target }}/cli/replay${{ matrix.suffix }}
      # Link the C runtime statically, so that the program needs no particular glibc and no Visual C++ Redistributable.
      CARGO_TARGET_X86_64_UNKNOWN_LINUX_GNU_RUSTFLAGS: -C target-feature=+crt-static
      CARGO_TARGET_X86_64_PC_WINDOWS_MSVC_RUSTFLAGS: -C target-feature=+crt-static
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - name: Install Rust
        run: |
          rustup toolchain install "$RUST" --profile minimal --target "$TARGET" --no-self-update
          rustup default "$RUST"
      - name: Build
        run: cargo build --locked --package replay --profile cli --target "$TARGET"
      - name: Check that the program works without the texts on disk
        run: |
          rm -r words
          "$BINARY" tests/released/run.txt
      - name: Check that the Linux program is static
        if: runner.os == 'Linux'
        run: file "$BINARY" | grep -E 'static(ally|-pie) linked'
      - name: Pack
        run: |
          name="replay-${GITHUB_REF_NAME#v}-$TARGET"
          mkdir "$name" archives
          cp "$BINARY" LICENSE-* "$name"
          if [ "$RUNNER_OS" = Windows ]; then
            7z a "archives/$name.zip" "$name"
          else
            tar -czf "archives/$name.tar.gz" "$name"
          fi
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: replay-${{ matrix.target }}
          path: archives/*
          if-no-files-found: error

  release:
    needs: replay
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
        run: cargo xtask test --release
      - name: Build
        run: cargo xtask release
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: replay-*
          merge-multiple: true
          path: dist-release
      - name: Add the checksums of the replay archives
        run: sha256sum replay-* >> SHA256SUMS
        working-directory: dist-release
      - name: Publish
        run: |
          awk -v version="[${GITHUB_REF_NAME#v}]" '/^## / { inside = $2 == version } inside' CHANGELOG.md > notes.md
          gh release create "$GITHUB_REF_NAME" dist-release/* --verify-tag \
            --title "$GITHUB_REF_NAME" --notes-file notes.md
        env:
          GH_TOKEN: ${{ github.token }}
