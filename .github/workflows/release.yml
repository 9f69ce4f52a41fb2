name: Release
on:
  push:
    tags: ["v*"]
  # A run by hand builds everything, and releases nothing.
  workflow_dispatch:
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  packages:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: actions/setup-node@v7
        with: { node-version: 26, check-latest: true }
      - name: The tag names the version in package.json
        if: github.event_name == 'push'
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm ci
      - run: npm run release
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: |
            out/release/*.tgz
            out/release/*.vsix
            out/release/packages.txt
            out/release/notes.md
          if-no-files-found: error

  executable:
    strategy:
      matrix:
        runner: [ubuntu-latest, ubuntu-24.04-arm, macos-latest, windows-latest]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: actions/setup-node@v7
        with: { node-version: 26, check-latest: true }
      # This also builds the program.
      - run: npm ci
      - run: node scripts/release/executable.mjs
      - name: The executable simulates a swarm
        run: out/release/swarmscope-* sh -c 'docker node ls' | grep swarm-3
      - name: Build the image
        if: runner.os == 'Linux'
        run: |
          executable=$(echo out/release/swarmscope-*)
          image=swarmscope:$(node -p 'require("./package.json").version')
          mkdir out/image
          cp "$executable" out/image/swarmscope
          docker build --tag "$image" --file scripts/release/Dockerfile out/image
          docker run --rm "$image" sh -c 'docker node ls' | grep swarm-3
          docker run --rm --entrypoint dpkg-query "$image" --show >"$executable-image-packages.txt"
          docker save "$image" | gzip >"$executable-image.tar.gz"
      - uses: actions/upload-artifact@v7
        with:
          name: executable-${{ matrix.runner }}
          path: out/release
          if-no-files-found: error

  release:
    if: github.event_name == 'push'
    needs: [packages, executable]
    runs-on: ubuntu-latest
    timeout-minutes: 20
    # Only this job may write, and it runs none of the project's code or packages.
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: { path: files, merge-multiple: true }
      - name: Add the checksums
        run: |
          mv files/notes.md .
          (cd files && sha256sum -- *) >SHA256SUMS
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file notes.md files/* SHA256SUMS
