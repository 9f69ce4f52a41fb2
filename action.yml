name: Swarmscope check
description: Says what a Docker swarm would make of your stack files, and writes it down as SARIF.
branding: { icon: check-circle, color: blue }
inputs:
  files:
    description: Stack files, one or a pattern such as deploy/*.yml on each line
    required: true
  cluster:
    description: A description of the cluster that they are for
    default: ""
  sarif:
    description: The file to write for code scanning
    default: swarmscope.sarif
runs:
  using: composite
  steps:
    - name: Install Swarmscope
      id: install
      shell: bash
      run: |
        # The job keeps its Node. Where that is too old, these two steps take one from the runner's cache.
        fits() { "$1" -e 'const [a, b] = process.versions.node.split("."); process.exit(a * 1000 + +b < 20020 ? 1 : 0)' 2>/dev/null; }
        for node in "$RUNNER_TOOL_CACHE"/node/*/*/{bin/node,node.exe}; do
          if fits node; then break; fi
          if fits "$node"; then
            bin=$(cd "$(dirname "$node")" && pwd)
            PATH="$bin:$PATH"
            echo "bin=$bin" >>"$GITHUB_OUTPUT"
          fi
        done
        if ! fits node; then
          echo "::error::Swarmscope needs Node 20.20 or newer. Install it in a step before this one."
          exit 1
        fi
        folder=$(mktemp -d)
        npm pack --silent --pack-destination "$folder" "$GITHUB_ACTION_PATH" >/dev/null
        npm install --global "$folder"/*.tgz
    - name: Check stack files
      shell: bash
      env:
        NODE_BIN: ${{ steps.install.outputs.bin }}
        FILES: ${{ inputs.files }}
        CLUSTER: ${{ inputs.cluster }}
        SARIF: ${{ inputs.sarif }}
      run: |
        PATH="${NODE_BIN:+$NODE_BIN:}$PATH"
        IFS=$'\n' # a name may have spaces in it, and a pattern stands for all files that fit
        options=()
        if [ -n "$CLUSTER" ]; then options+=(--cluster "$CLUSTER"); fi
        status=0
        swarmscope check "${options[@]}" --format sarif -- $FILES >"$SARIF" || status=$?
        swarmscope check "${options[@]}" -- $FILES || true
        exit $status
