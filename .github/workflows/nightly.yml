# Runs every part of `tests/run full` each night, each on a machine of its own.
name: nightly
on:
  schedule:
    - cron: "0 3 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  list:
    runs-on: ubuntu-latest
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v6
      - id: list
        run: echo "parts=$(tests/run parts | jq -Rcn '[inputs]')" >>"$GITHUB_OUTPUT"
  part:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    runs-on: ubuntu-latest
    container: rust:1.100-trixie # Debian, for which `tests/run` installs what it needs
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: rustup component add clippy rustfmt
      # The container's user does not own the checkout, and some tests ask Git about it.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: tests/run full ${{ matrix.part }}
