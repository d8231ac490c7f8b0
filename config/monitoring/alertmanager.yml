# Alertmanager for the rules in alerts.yml: critical alerts go to the pager, the others to the chat.
# Put your own receivers in the place of the three webhooks. `join` takes them from [alerts].

route:
  receiver: chat
  group_by: [cluster, alertname]
  group_wait: 10s
  group_interval: 1m
  repeat_interval: 12h
  routes:
    - matchers: ['alertname="Watchdog"']
      receiver: heartbeat
      group_wait: 0s
      # Alertmanager repeats only at a group_interval, so this must be shorter to send each minute.
      repeat_interval: 50s
    # Either receiver may be the one that refuses, so both get this alert.
    - matchers: ['alertname="QuorumbookNotificationsFail"']
      receiver: chat
      continue: true
    - matchers: ['severity="critical"']
      receiver: pager
      repeat_interval: 1h

inhibit_rules:
  # The critical alert of two with one cause is enough.
  - source_matchers: ['alertname="QuorumbookDiskFull"']
    target_matchers: ['alertname="QuorumbookDiskFillsUp"']
    equal: [cluster, instance]
  - source_matchers: ['alertname="QuorumbookCertificateEndsThisWeek"']
    target_matchers: ['alertname="QuorumbookCertificateEnds"']
    equal: [cluster, instance, file]

receivers:
  - name: pager
    webhook_configs:
      - url: http://127.0.0.1:9094/pager
  - name: chat
    webhook_configs:
      - url: http://127.0.0.1:9094/chat
  - name: heartbeat
    webhook_configs:
      - url: http://127.0.0.1:9094/heartbeat
        send_resolved: false
