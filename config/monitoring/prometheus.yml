# Prometheus for a cluster on this machine, as `quorumbook up` starts it.
# Remove the comment signs for the other programs that run. docs/reference/programs.md has all ports.
# The jobs are generated from cluster/operations/deploy/programs.py.

global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [alerts.yml]

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]

scrape_configs:
  - job_name: quorumbook
    static_configs:
      - targets: ["127.0.0.1:7412", "127.0.0.1:7422", "127.0.0.1:7432"]

  - job_name: quorumbook-alertmanager
    static_configs:
      - targets: ["127.0.0.1:9093"]

  # - job_name: quorumbook-settler
  #   static_configs:
  #     - targets: ["127.0.0.1:7413", "127.0.0.1:7423", "127.0.0.1:7433"]

  # - job_name: quorumbook-claimer
  #   static_configs:
  #     - targets: ["127.0.0.1:7408"]

  # - job_name: quorumbook-history
  #   static_configs:
  #     - targets: ["127.0.0.1:7404", "127.0.0.1:9101", "127.0.0.1:7416", "127.0.0.1:7418"]

  # - job_name: quorumbook-web
  #   static_configs:
  #     - targets: ["127.0.0.1:7500"]

  # - job_name: quorumbook-granter
  #   static_configs:
  #     - targets: ["127.0.0.1:7401"]

  # - job_name: quorumbook-payer
  #   static_configs:
  #     - targets: ["127.0.0.1:7409"]

  # - job_name: quorumbook-backup
  #   static_configs:
  #     - targets: ["127.0.0.1:7403"]

  # - job_name: quorumbook-scheduler
  #   static_configs:
  #     - targets: ["127.0.0.1:7406"]

  # - job_name: quorumbook-resolver
  #   static_configs:
  #     - targets: ["127.0.0.1:7414", "127.0.0.1:7424", "127.0.0.1:7434"]

  # - job_name: quorumbook-maker
  #   static_configs:
  #     - targets: ["127.0.0.1:7407"]

  # - job_name: quorumbook-vault-audit
  #   static_configs:
  #     - targets: ["127.0.0.1:9102"]

  # - job_name: quorumbook-agent
  #   static_configs:
  #     - targets: ["127.0.0.1:7600"]

  # - job_name: quorumbook-desk
  #   static_configs:
  #     - targets: ["127.0.0.1:7419"]

  # - job_name: quorumbook-machine
  #   static_configs:
  #     - targets: ["127.0.0.1:7417"]
