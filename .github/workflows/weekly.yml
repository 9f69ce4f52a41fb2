name: Weekly
on:
  schedule:
    - cron: 17 3 * * 1
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      # The real swarm makes namespaces and control groups, and mounts overlays in /tmp.
      options: --init --privileged --cgroupns host --volume /tmp
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      # The checkout belongs to the runner's user, and git refuses it for root without this.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: npm ci
      - run: npm run test:real
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: shots
          path: out/shots
