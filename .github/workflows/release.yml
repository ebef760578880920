# For a tag such as v1.2.0: runs the tests, builds and tries the packages on every platform, and only
# then publishes them. See CONTRIBUTING.md.
#
# Before the first release, the repository's owner does this once:
#
# 1. In the repository's settings, set Pages, Source to GitHub Actions. Every push to `main` then
#    publishes the lessons, the studio, the manual and llms.txt.
# 2. Create an environment named `release`.
# 3. On PyPI, add a pending trusted publisher for the project `synod-slides`, with this repository,
#    this workflow and the environment `release`.
# 4. On crates.io, verify your email address, create a token with the scopes `publish-new` and
#    `publish-update`, and save it as the secret `CARGO_REGISTRY_TOKEN`. It publishes `synod-slides`,
#    and one `synod-…` package for each library in crates/. The first time, that takes about two
#    hours: after five new packages, crates.io accepts one every ten minutes.
#
# And after it:
#
# 5. npm trusts a workflow only for packages that exist, so the `npm` job of the first release fails.
#    Download that run's artifacts, and `npm publish` the five platform packages and then
#    `synod-slides` yourself, with your second factor. For each of the six, add this workflow with
#    the environment `release` as a trusted publisher, and allow `npm publish`.
# 6. Add the site's URL and the package commands to the README, and remove the notes about
#    unpublished releases from it and docs/install.md, which should then begin with the packages.
#    Let the workflow in docs/publishing.md run `npm install --global synod-slides@1` instead of
#    compiling. Name the downloads `synod.vsix` in docs/editors.md, and `synod-studio.zip` in
#    docs/studio.md.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  test:
    uses: ./.github/workflows/tests.yml

  build:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { target: x86_64-unknown-linux-gnu, runner: ubuntu-latest, old_linux: manylinux2014_x86_64 }
          - { target: aarch64-unknown-linux-gnu, runner: ubuntu-24.04-arm, old_linux: manylinux2014_aarch64 }
          - { target: x86_64-apple-darwin, runner: macos-15-intel }
          - { target: aarch64-apple-darwin, runner: macos-latest }
          - { target: x86_64-pc-windows-msvc, runner: windows-latest, extension: .exe }
    runs-on: ${{ matrix.runner }}
    env:
      TARGET: ${{ matrix.target }}
      PROGRAM: target/${{ matrix.target }}/release/synod${{ matrix.extension }}
      # Zig links against glibc 2.17, whatever the runner has.
      LINK: ${{ matrix.old_linux && '--zig --compatibility manylinux2014' || '' }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: rustup update stable --no-self-update && pipx install uv
      - run: tools/release/set-repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - run: |
          # shellcheck disable=SC2086
          uvx --from 'maturin[zig]==1.17.3' maturin build --target "$TARGET" --out packages/wheels $LINK
      - name: The tag is the version
        run: test "$("$PROGRAM" --version)" = "synod ${GITHUB_REF_NAME#v}"
      - run: node tools/release/pack.js "$TARGET" "$PROGRAM" packages
      - run: tools/release/try-packages packages
      - name: It runs on CentOS 7
        if: matrix.old_linux
        run: docker run --rm -v "$PWD:/synod" -w /synod quay.io/pypa/${{ matrix.old_linux }} "$PROGRAM" check
      - name: It needs no Visual C++ runtime
        if: runner.os == 'Windows'
        run: if grep -aiq 'vcruntime[0-9]*\.dll' "$PROGRAM"; then exit 1; fi
      # Every job has made the same launcher.
      - if: matrix.target != 'x86_64-unknown-linux-gnu'
        run: rm packages/npm/synod-slides-[0-9]*.tgz
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.target }}
          path: packages
          if-no-files-found: error

  extras:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - run: rustup update stable --no-self-update
      - run: cargo package --locked --workspace --exclude "synod-test*" --exclude synod-wasm --exclude synod-pdf-wasm
      - run: src/studio/build synod-studio && mkdir -p packages/archives
      - run: zip -r packages/archives/synod-studio.zip synod-studio
      - run: for project in tools editors/vscode; do npm ci --prefix "$project"; done
      - run: npm run package --prefix editors/vscode && mv editors/vscode/synod.vsix packages/archives
      - uses: actions/upload-artifact@v7
        with:
          name: extras
          path: packages
          if-no-files-found: error

  # Each destination has a job of its own, so that a failed one can be run again.
  github:
    needs: [test, build, extras]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/download-artifact@v8
        with:
          path: packages
          merge-multiple: true
      - run: awk '/^## / { n++; next } n == 1' CHANGELOG.md >notes.md
      - run: gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file notes.md
      - run: gh release upload "$GITHUB_REF_NAME" packages/archives/* --clobber

  pypi:
    needs: [test, build, extras]
    runs-on: ubuntu-latest
    environment: release
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: packages
          merge-multiple: true
      - run: pipx run uv publish --trusted-publishing always packages/wheels/*

  npm:
    needs: [test, build, extras]
    runs-on: ubuntu-latest
    environment: release
    permissions:
      id-token: write
    steps:
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: actions/download-artifact@v8
        with:
          path: packages
          merge-multiple: true
      # The launcher comes last, because it depends on the others.
      - run: |
          version=${GITHUB_REF_NAME#v}
          for file in ./packages/npm/synod-slides-[a-z]*.tgz "./packages/npm/synod-slides-$version.tgz"; do
            published=$(npm view "$(basename "$file" "-$version.tgz")@$version" version 2>/dev/null || true)
            [ -n "$published" ] || npm publish "$file"
          done

  crates-io:
    needs: [test, build, extras]
    runs-on: ubuntu-latest
    environment: release
    env:
      CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}
    steps:
      - uses: actions/checkout@v6
      - run: rustup update stable --no-self-update
      - run: tools/release/set-repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - run: tools/release/publish-crates
