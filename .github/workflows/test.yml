name: Test
on: [push, pull_request]
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm test
          - npm run test:all -- --suite=long --shard=1/6
          - npm run test:all -- --suite=long --shard=2/6
          - npm run test:all -- --suite=long --shard=3/6
          - npm run test:all -- --suite=long --shard=4/6
          - npm run test:all -- --suite=long --shard=5/6
          - npm run test:all -- --suite=long --shard=6/6
    runs-on: ubuntu-latest
    # As root on Debian, the tests install the programs that they need.
    container:
      image: node:26-bookworm
      options: --init
    # A job aims at 15 minutes. This limit only ends one that hangs.
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      # The checkout belongs to the runner's user, and git refuses it for root without this.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: npm ci
      - run: ${{ matrix.command }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: shots-${{ strategy.job-index }}
          path: out/shots
