# Prometheus for a cluster on this machine, as `quorumbook up` starts it, and for its settlers.
# For other machines, name each node's host and http_port (node.toml), and each settler's (settler.toml).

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

  # For a cluster with a vault: the http_port in each settler.toml.
  # - job_name: quorumbook-settler
  #   static_configs:
  #     - targets: ["127.0.0.1:7413", "127.0.0.1:7423", "127.0.0.1:7433"]

  # For the vault's guardian: the address after --metrics of `quorumbook settlement audit --follow`.
  # - job_name: quorumbook-vault-audit
  #   static_configs:
  #     - targets: ["127.0.0.1:9102"]

  # For a history: the address after --metrics of `quorumbook history record` and `publish`.
  # - job_name: quorumbook-history
  #   static_configs:
  #     - targets: ["127.0.0.1:9100", "127.0.0.1:9101"]

  # For backups: the address after --metrics of each `quorumbook backup run`.
  # - job_name: quorumbook-backup
  #   static_configs:
  #     - targets: ["127.0.0.1:9105"]

  # For series: the address after --metrics of `quorumbook series run`.
  # - job_name: quorumbook-scheduler
  #   static_configs:
  #     - targets: ["127.0.0.1:7406"]

  # For resolvers: the address after --metrics of each `quorumbook resolver run`.
  # - job_name: quorumbook-resolver
  #   static_configs:
  #     - targets: ["127.0.0.1:7414", "127.0.0.1:7424", "127.0.0.1:7434"]

  # For the market maker: the address after --metrics of `quorumbook maker run`.
  # - job_name: quorumbook-maker
  #   static_configs:
  #     - targets: ["127.0.0.1:7407"]

  # For the claimer: the address after --metrics of `quorumbook settlement claimer`.
  # - job_name: quorumbook-claimer
  #   static_configs:
  #     - targets: ["127.0.0.1:7408"]

  # For the web API: `listen` in each web.toml, not the address of a proxy.
  # - job_name: quorumbook-web
  #   static_configs:
  #     - targets: ["127.0.0.1:7500"]

  # For AI agents: the address after --http of `quorumbook agent serve`.
  # - job_name: quorumbook-agent
  #   static_configs:
  #     - targets: ["127.0.0.1:7600"]
