# Runs the tests for every push and every pull request. The other workflows call this one first;
# pages.yml does so for pushes to `main`.
name: tests
on:
  push:
    branches-ignore: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    # With the newest Rust, a new lint could block a release.
    container: rust:1.100-trixie # Debian, for which `tests/run` installs what it needs
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: actions/cache@v5
        with:
          path: |
            /usr/local/cargo/registry
            target
          key: tests-${{ hashFiles('Cargo.lock') }}
      - run: rustup component add clippy rustfmt
      - run: tests/run
      # The quick suite leaves the studio out, but it is published, too.
      - run: src/studio/build
      - run: >-
          cargo test --release --features tools --test browser --test synod --
          --ignored studio:: --skip firefox --skip webkit
