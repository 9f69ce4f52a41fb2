name: Test
on: [push, pull_request]
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-latest
    # As root on Debian, the tests install the programs that they need.
    container:
      image: node:26-bookworm
      options: --init
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      # The checkout belongs to the runner's user, and git refuses it for root without this.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: npm ci
      - run: npm test
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: shots
          path: out/shots
