name: Swarmscope check
description: Tests the deployment of your Docker Swarm stack files, and marks the problems that a pull request brings.
branding: { icon: check-circle, color: blue }
inputs:
  command:
    description: plan tests the deployment on a simulated swarm, and check only reads the files
    default: plan
  base:
    description: >-
      The branch or commit to compare with, such as origin/main, so that only new problems count. By default, plan
      takes the base of the pull request, and none turns that off. The checkout needs fetch-depth 0
    default: ""
  files:
    description: >-
      Stack files, folders or patterns such as deploy/**/*.yml, one on each line. By default, the stacks of
      swarmscope.yml, or all stacks of the repository. For plan, a base file and its overrides make one stack.
      A pattern skips the files that aren't stacks
    default: ""
  stack:
    description: The name of the stack
    default: ""
  fail-on:
    description: The mildest level of a problem that fails the job, which is failure, harm (the default), doubt or warning
    default: ""
  accept:
    description: The problems of plan to accept, one CODE or CODE:SERVICE on each line
    default: ""
  cluster:
    description: A snapshot or a description of the swarm that the stacks are for
    default: ""
  variables:
    description: A file with variables for the stack files
    default: ""
  sarif:
    description: The file to write for code scanning, or an empty text for none
    default: swarmscope.sarif
runs:
  using: composite
  steps:
    - name: Install Swarmscope
      id: install
      shell: bash
      run: |
        # npm and version managers read their settings in the current folder, where a pull request could put some.
        folder=$(mktemp -d)
        cd "$folder"
        # The job keeps its Node. Where that is too old, these two steps take one from the runner's cache.
        fits() { "$1" -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' 2>/dev/null; }
        for node in "$RUNNER_TOOL_CACHE"/node/*/*/{bin/node,node.exe}; do
          if fits node; then break; fi
          if fits "$node"; then
            bin=$(cd "$(dirname "$node")" && pwd)
            PATH="$bin:$PATH"
            echo "bin=$bin" >>"$GITHUB_OUTPUT"
          fi
        done
        if ! fits node; then
          echo "::error::Swarmscope needs Node 26 or newer. Install it in a step before this one."
          exit 1
        fi
        npm pack --silent --pack-destination "$folder" "$GITHUB_ACTION_PATH" >/dev/null
        npm install --global "$folder"/*.tgz
    - name: Check stack files
      shell: bash
      env:
        NODE_BIN: ${{ steps.install.outputs.bin }}
        FILES: ${{ inputs.files }}
        COMMAND: ${{ inputs.command }}
        BASE: ${{ inputs.base }}
        QUEUE_BASE: ${{ github.event.merge_group.base_sha }}
        STACK: ${{ inputs.stack }}
        FAIL_ON: ${{ inputs.fail-on }}
        ACCEPT: ${{ inputs.accept }}
        CLUSTER: ${{ inputs.cluster }}
        VARIABLES: ${{ inputs.variables }}
        SARIF: ${{ inputs.sarif }}
      run: |
        PATH="${NODE_BIN:+$NODE_BIN:}$PATH"
        IFS=$'\n' # a name may have spaces in it
        files=()
        options=()
        while IFS=$' \t' read -r pattern; do
          if [ -z "$pattern" ]; then continue; fi
          if [ -e "$pattern" ]; then files+=("$pattern"); continue; fi
          if [[ $pattern == *'**'* ]] && ! shopt -s globstar; then
            echo "::error::$pattern needs bash 4 or newer. Give a pattern for each folder instead."
            exit 2
          fi
          count=${#files[@]}
          # As in the paths of a workflow, **.yml also looks into folders.
          for file in $(sed -E 's,(^|/)\*\*([^/]),\1**/*\2,g' <<<"$pattern"); do
            # A pattern that ends with ** has the files of its folders already.
            if [ -f "$file" ] || { [ -d "$file" ] && [[ $pattern != *'**' && $pattern != *'**/*' ]]; }; then files+=("$file"); fi
          done
          if [ ${#files[@]} = "$count" ]; then
            echo "::error::No file matches $pattern"
            files+=("$pattern") # the check ends with 2, and still reports the other files
          else
            options+=("--matches=${files[*]:$count}")
          fi
        done <<<"${FILES//$'\r'/}"
        COMMAND=${COMMAND:-plan}
        if [ "$COMMAND" = plan ] && [ -z "$BASE" ]; then BASE=${QUEUE_BASE:-${GITHUB_BASE_REF:+origin/$GITHUB_BASE_REF}}; fi
        if [ -n "$BASE" ] && [ "$BASE" != none ]; then
          if [ "$(git rev-parse --is-shallow-repository 2>/dev/null)" = true ] && ! git merge-base -- "$BASE" HEAD &>/dev/null; then
            echo "::error::The checkout lacks the history of $BASE. Add \"with: { fetch-depth: 0 }\" to the step actions/checkout."
            exit 2
          fi
          options+=(--base "$BASE")
        fi
        if [ -n "$CLUSTER" ]; then options+=(--cluster "$CLUSTER"); fi
        if [ -n "$VARIABLES" ]; then options+=(--variables "$VARIABLES"); fi
        if [ -n "$STACK" ]; then options+=(--stack "$STACK"); fi
        if [ -n "$FAIL_ON" ]; then options+=(--fail-on "$FAIL_ON"); fi
        accepted=()
        while IFS=$' \t' read -r objection; do
          if [ -n "$objection" ]; then accepted+=(--accept "$objection"); fi
        done <<<"${ACCEPT//$'\r'/}"
        status=0
        case "$COMMAND" in
          check)
            swarmscope check "${options[@]}" "${accepted[@]}" --annotate -- "${files[@]}" || status=$?
            ;;
          plan)
            swarmscope plan "${options[@]}" "${accepted[@]}" --annotate --format markdown -- "${files[@]}" | tee -a "$GITHUB_STEP_SUMMARY" || status=$?
            ;;
          *)
            echo "::error::The input command must be check or plan."
            exit 125
            ;;
        esac
        if [ -z "$SARIF" ]; then exit $status; fi
        # A pull request can commit a link at any part of this path, and the write must not follow it.
        place=${SARIF#"$PWD"/}
        if [[ $place != /* ]]; then
          while [[ $place == */* ]]; do
            place=${place%/*}
            if [ -L "$place" ]; then
              echo "::error::$place is a symbolic link, so $SARIF isn't written. Give the input sarif another path."
              exit 2
            fi
          done
          rm -f -- "$SARIF"
        fi
        # The status of this check doesn't count, but that of the write does.
        report=$(swarmscope check "${options[@]}" --format sarif -- "${files[@]}") || true
        # Code scanning refuses an empty file, and that error would hide the real one.
        if [ -n "$report" ]; then printf '%s\n' "$report" >"$SARIF"; fi
        exit $status
