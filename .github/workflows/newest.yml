# Tries the README's commands as a new user has them: with the newest Rust, on each system. No other workflow waits for
# this one, so a new version of Rust cannot block a release.
name: newest
on:
  push:
    branches: [main]
  schedule:
    - cron: "0 5 * * 1"
permissions:
  contents: read
jobs:
  readme:
    strategy:
      fail-fast: false
      matrix:
        include:
          - runner: ubuntu-latest
          - runner: macos-latest
          - runner: windows-latest
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v6
      - run: rustup update stable --no-self-update
      - run: cargo run
      - run: cargo test
      - run: cargo clippy --workspace --all-targets --features stateright,tools
