name: Set up
description: Node, and the caches of packages and tools.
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
