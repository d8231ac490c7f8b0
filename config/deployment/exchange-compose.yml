# A whole exchange on one machine. `quorumbook create --compose` adds a service for each program,
# and writes this file into the exchange's folder as compose.yml, where its paths begin.
# docs/exchange/deployment.md has the commands.

x-program: &program
  image: localhost/quorumbook
  restart: unless-stopped
  # The first process of a container ignores signals for which it has no handler yet.
  init: true
  stop_grace_period: 1m
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: [no-new-privileges]
  ulimits: { nofile: 65536 }
  logging: { driver: json-file, options: { max-size: 50m } }

x-server: &server
  <<: *program
  image: localhost/quorumbook-servers

networks:
  default:
    ipam:
      # The proxy's address is outside of the range from which the others get theirs.
      config: [{ subnet: 172.29.74.0/24, ip_range: 172.29.74.128/25, gateway: 172.29.74.1 }]

services:
  postgresql:
    <<: *server
    command: postgresql.sh
    stop_signal: SIGINT # After SIGTERM it would wait for its clients.
    shm_size: 256m
    volumes: ["./machines/postgresql/postgresql:/settings:ro", "./volumes/postgresql:/data"]

  nats:
    <<: *server
    command: nats-server --jetstream --store_dir /data
    volumes: ["./volumes/nats:/data"]

  proxy:
    <<: *server
    command: caddy run --config /etc/caddy/Caddyfile
    sysctls: { net.ipv4.ip_unprivileged_port_start: 0 }
    ports: ["${HTTPS_ON}${HTTPS_PORT}:${HTTPS_PORT}"]
    networks: { default: { ipv4_address: 172.29.74.2 } } # The web process trusts this address.
    volumes: ["./machines/proxy/caddy:/etc/caddy:ro", "./volumes/caddy:/data"]

  prometheus:
    <<: *server
    command: prometheus --config.file /etc/prometheus/prometheus.yml --storage.tsdb.path /data
    ports: ["127.0.0.1:9090:9090"]
    volumes: ["./machines/prometheus/prometheus:/etc/prometheus:ro", "./volumes/prometheus:/data"]

  # The operator's command line: docker compose run --rm cli quorumbook status
  cli:
    image: localhost/quorumbook
    profiles: [cli]
    command: quorumbook status
    environment: { QUORUMBOOK_DATA: /data }
    volumes: [".:/data"]
