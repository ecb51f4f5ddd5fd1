# The alerts of logs and queues: silent while the checker is pending, silent if it finds nothing, firing if it does.
rule_files: [../gameday.rules.yml]
evaluation_interval: 1s

tests:
  - name: MessageLost, known at 31 s
    interval: 1s
    input_series:
      - series: 'gameday_checker_pending{job="gameday", instance="g", checker="message_delivery"}'
        values: "1x30 stale"
      - { series: 'gameday_messages_lost{job="gameday", instance="g"}', values: "_x31 1x20" }
    alert_rule_test:
      - { alertname: MessageLost, eval_time: 30s, exp_alerts: [] }
      - alertname: MessageLost
        eval_time: 31s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, job: gameday, instance: g }
            exp_annotations:
              summary: An acknowledged message is lost.
              description: "Acknowledged messages lost: 1. They are in no node's log, or the queue never delivered them. lost-messages.ndjson in the run's directory lists all that are missing, which in a queue may be more."
              measures: lost messages
              runbook_url: docs/runbooks/MessageLost.md
              dashboard_url: d/gameday-overview
              drill: messages/drills/lost
              stays: the load is over, and lost data does not come back

  - name: MessageLost, nothing is found
    interval: 1s
    input_series:
      - series: 'gameday_checker_pending{job="gameday", instance="g", checker="message_delivery"}'
        values: "1x30 stale"
      - { series: 'gameday_messages_lost{job="gameday", instance="g"}', values: "_x31 0x20" }
    alert_rule_test:
      - { alertname: MessageLost, eval_time: 45s, exp_alerts: [] }

  - name: MessageUnexpected, known at 31 s
    interval: 1s
    input_series:
      - series: 'gameday_checker_pending{job="gameday", instance="g", checker="message_integrity"}'
        values: "1x30 stale"
      - { series: 'gameday_messages_duplicated{job="gameday", instance="g"}', values: "_x31 1x20" }
      - { series: 'gameday_messages_never_sent{job="gameday", instance="g"}', values: "_x31 2x20" }
    alert_rule_test:
      - { alertname: MessageUnexpected, eval_time: 30s, exp_alerts: [] }
      - alertname: MessageUnexpected
        eval_time: 31s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, job: gameday, instance: g }
            exp_annotations:
              summary: A message is duplicated, or was never sent.
              description: "Messages delivered more often than they were sent: 3. For examples, see checkers.message_integrity in run.json."
              measures: unexpected messages
              runbook_url: docs/runbooks/MessageUnexpected.md
              dashboard_url: d/gameday-overview
              drill: messages/drills/duplicated
              stays: the load is over, and the messages have been delivered

  - name: MessageUnexpected, nothing is found
    interval: 1s
    input_series:
      - series: 'gameday_checker_pending{job="gameday", instance="g", checker="message_integrity"}'
        values: "1x30 stale"
      - { series: 'gameday_messages_duplicated{job="gameday", instance="g"}', values: "_x31 0x20" }
      - { series: 'gameday_messages_never_sent{job="gameday", instance="g"}', values: "_x31 0x20" }
    alert_rule_test:
      - { alertname: MessageUnexpected, eval_time: 45s, exp_alerts: [] }

  - name: MessageReordered, known at 31 s
    interval: 1s
    input_series:
      - series: 'gameday_checker_pending{job="gameday", instance="g", checker="message_order"}'
        values: "1x30 stale"
      - { series: 'gameday_messages_reordered{job="gameday", instance="g"}', values: "_x31 1x20" }
    alert_rule_test:
      - { alertname: MessageReordered, eval_time: 30s, exp_alerts: [] }
      - alertname: MessageReordered
        eval_time: 31s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, job: gameday, instance: g }
            exp_annotations:
              summary: Messages are out of order.
              description: "Messages out of order: 1. Each was overtaken by a message sent after its acknowledgement. For examples, see checkers.message_order in run.json."
              measures: messages out of order
              runbook_url: docs/runbooks/MessageReordered.md
              dashboard_url: d/gameday-overview
              drill: messages/drills/reordered
              stays: the load is over, and the order stays as it is

  - name: MessageReordered, nothing is found
    interval: 1s
    input_series:
      - series: 'gameday_checker_pending{job="gameday", instance="g", checker="message_order"}'
        values: "1x30 stale"
      - { series: 'gameday_messages_reordered{job="gameday", instance="g"}', values: "_x31 0x20" }
    alert_rule_test:
      - { alertname: MessageReordered, eval_time: 45s, exp_alerts: [] }

  - name: LogsDisagree, known at 31 s
    interval: 1s
    input_series:
      - series: 'gameday_checker_pending{job="gameday", instance="g", checker="log_agreement"}'
        values: "1x30 stale"
      - { series: 'gameday_logs_disagreeing{job="gameday", instance="g"}', values: "_x31 1x20" }
    alert_rule_test:
      - { alertname: LogsDisagree, eval_time: 30s, exp_alerts: [] }
      - alertname: LogsDisagree
        eval_time: 31s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, job: gameday, instance: g }
            exp_annotations:
              summary: The nodes disagree on a log.
              description: "Logs whose replicas did not converge after the load: 1. For the differences, see checkers.log_agreement in run.json."
              measures: logs that differ
              runbook_url: docs/runbooks/LogsDisagree.md
              dashboard_url: d/gameday-overview
              drill: messages/drills/diverged
              stays: the load is over, and the copies will not converge

  - name: LogsDisagree, nothing is found
    interval: 1s
    input_series:
      - series: 'gameday_checker_pending{job="gameday", instance="g", checker="log_agreement"}'
        values: "1x30 stale"
      - { series: 'gameday_logs_disagreeing{job="gameday", instance="g"}', values: "_x31 0x20" }
    alert_rule_test:
      - { alertname: LogsDisagree, eval_time: 45s, exp_alerts: [] }
