name: Gameday
description: Load a system, break it on purpose, and let its Prometheus alert rules decide. Can also fail a change that makes it slower.
branding: { icon: activity, color: orange }

inputs:
  system:
    description: Path of the manifest, which names the rules.
    default: system.ts
  scenario:
    description: Names of scenarios, separated by spaces. Without `scenario` and `base`, the manifest's default scenario runs.
  base:
    description: Runs the regression gate against this commit, which has to be fetched.
  build:
    description: Command that builds each version for the gate.
  inconclusive:
    description: With "warn", an inconclusive result does not fail the job.
    default: fail
  artifact:
    description: Name of the artifact with the reports. It has to differ between the jobs of a workflow.
    default: gameday-${{ github.job }}

runs:
  using: composite
  steps:
    # hashFiles() sees the workspace only.
    - id: tools
      shell: bash
      run: echo "hash=$(cat "$GITHUB_ACTION_PATH"/tools/{catalogue.ts,*/go.sum,*/package-lock.json} | git hash-object --stdin)" >>"$GITHUB_OUTPUT"
    - uses: actions/cache@v5
      with:
        path: ~/.cache/gameday/tools
        key: gameday-${{ runner.os }}-${{ runner.arch }}-${{ steps.tools.outputs.hash }}
    - shell: bash
      env:
        GAMEDAY_REPORTS: ${{ runner.temp }}/${{ inputs.artifact }}
        INPUT_SYSTEM: ${{ inputs.system }}
        INPUT_SCENARIO: ${{ inputs.scenario }}
        INPUT_BASE: ${{ inputs.base }}
        INPUT_BUILD: ${{ inputs.build }}
        INPUT_INCONCLUSIVE: ${{ inputs.inconclusive }}
      run: |
        set -f
        gameday() { sh "$GITHUB_ACTION_PATH/ci/gameday.sh" "$@" --system "$INPUT_SYSTEM" --inconclusive "$INPUT_INCONCLUSIVE"; }
        if [ -n "$INPUT_SCENARIO" ] || [ -z "$INPUT_BASE" ]; then gameday run $INPUT_SCENARIO --ci; fi
        if [ -n "$INPUT_BASE" ]; then gameday gate --base "$INPUT_BASE" ${INPUT_BUILD:+--build "$INPUT_BUILD"}; fi
    - if: ${{ !cancelled() }}
      uses: actions/upload-artifact@v6
      with:
        name: ${{ inputs.artifact }}
        path: ${{ runner.temp }}/${{ inputs.artifact }}
