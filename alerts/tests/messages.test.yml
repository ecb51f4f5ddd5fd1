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
              description: "Acknowledged messages that no node has in its log, or that their queue never gave: 1. Each is in lost-messages.ndjson in the directory of the run."
              measures: lost messages
              runbook_url: docs/runbooks/MessageLost.md
              dashboard_url: d/gameday-overview
              drill: messages/drills/lost
              stays: the load is over, and what is lost does not come back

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
              description: "Messages that came more often than they were sent: 3. Examples are in run.json, checkers.message_integrity."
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
              description: "Messages that came after one that was sent when they had been acknowledged: 1. Examples are in run.json, checkers.message_order."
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
              description: "Logs whose copies differ after the load, and have stopped changing: 1. Where they differ is in run.json, checkers.log_agreement."
              measures: logs that differ
              runbook_url: docs/runbooks/LogsDisagree.md
              dashboard_url: d/gameday-overview
              drill: messages/drills/diverged
              stays: the load is over, and copies that differ stay so

  - name: LogsDisagree, nothing is found
    interval: 1s
    input_series:
      - series: 'gameday_checker_pending{job="gameday", instance="g", checker="log_agreement"}'
        values: "1x30 stale"
      - { series: 'gameday_logs_disagreeing{job="gameday", instance="g"}', values: "_x31 0x20" }
    alert_rule_test:
      - { alertname: LogsDisagree, eval_time: 45s, exp_alerts: [] }
