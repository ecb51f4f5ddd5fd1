# What the orchestrator exports in a run, for containers that run without one: the phase, the number of nodes, and the objectives.
groups:
  - name: scenario
    rules:
      - { record: gameday_phase, labels: { phase: loading }, expr: group(k6_vus) or vector(0) }
      - { record: gameday_nodes_expected, expr: 'count(up{node!=""})' }
      - { record: gameday_objective_availability_ratio, expr: vector(0.999) }
      - { record: gameday_objective_write_p99_seconds, expr: vector(0.5) }
      - { record: gameday_objective_read_p99_seconds, expr: vector(0.5) }
      - { record: gameday_objective_convergence_seconds, expr: vector(2) }
      - { record: gameday_objective_publish_p95_seconds, expr: vector(0.05) }
      - { record: gameday_objective_sync_p50_seconds, expr: vector(0.5) }
      - { record: gameday_objective_sync_p95_seconds, expr: vector(1) }
      - { record: gameday_objective_sync_p99_seconds, expr: vector(2) }
      - { record: gameday_objective_acceptance_p95_seconds, expr: vector(5) }
      - { record: gameday_objective_confirmation_p95_seconds, expr: vector(15) }
      - { record: gameday_objective_finality_p95_seconds, expr: vector(15) }
