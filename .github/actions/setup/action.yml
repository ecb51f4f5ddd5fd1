name: Set up
description: Node, the caches of packages and tools, and on Linux what partitions and the tests need.
inputs:
  node:
    description: Version of Node.
    default: latest
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with:
        node-version: ${{ inputs.node }}
        cache: npm
    - uses: actions/cache@v5
      with:
        path: ~/.cache/gameday/tools
        # A cache is written once, and each job needs other tools.
        key: tools-${{ runner.os }}-${{ github.job }}-${{ inputs.node }}-${{ hashFiles('tools/catalogue.ts', 'tools/*/go.sum', 'tools/*/package-lock.json') }}
    - if: runner.os == 'Linux'
      uses: actions/setup-go@v6
      with:
        go-version: stable
        cache: false
    - if: runner.os == 'Linux'
      shell: bash
      run: ci/prepare_runner.sh && dev/ci/install_programs.sh
    # Before any step as root, so that the packages belong to the runner's account.
    - shell: bash
      run: node bin/install.mjs
