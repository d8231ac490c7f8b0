# A whole exchange on one machine. `quorumbook create --compose` copies this file into the
# exchange's folder as compose.yml, where its paths begin.
# docs/exchange/containers.md has the commands.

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
  node-1:
    <<: *program
    hostname: node-1
    command: python -P -m quorumbook.node --config /data/node-1/node.toml
    volumes: ["./machines/node-1/data:/data"]
    healthcheck:
      test: [CMD, python, -c, "from urllib.request import urlopen; urlopen('http://node-1:7412/readyz', timeout=5)"]

  node-2:
    <<: *program
    hostname: node-2
    command: python -P -m quorumbook.node --config /data/node-2/node.toml
    volumes: ["./machines/node-2/data:/data"]
    healthcheck:
      test: [CMD, python, -c, "from urllib.request import urlopen; urlopen('http://node-2:7422/readyz', timeout=5)"]

  node-3:
    <<: *program
    hostname: node-3
    command: python -P -m quorumbook.node --config /data/node-3/node.toml
    volumes: ["./machines/node-3/data:/data"]
    healthcheck:
      test: [CMD, python, -c, "from urllib.request import urlopen; urlopen('http://node-3:7432/readyz', timeout=5)"]

  web:
    <<: *program
    hostname: web
    command: quorumbook web run --config /data/web-1/web.toml --json
    volumes: ["./machines/web/data:/data"]
    depends_on: [postgresql]
    healthcheck:
      test: [CMD, python, -c, "from urllib.request import urlopen; urlopen('http://web:7500/readyz', timeout=5)"]

  recorder:
    <<: *program
    hostname: recorder
    command: quorumbook history record --metrics recorder:7404 --data /data --json
    volumes: ["./machines/recorder/data:/data"]
    depends_on: [postgresql]
    healthcheck:
      test: [CMD, python, -c, "from urllib.request import urlopen; urlopen('http://recorder:7404/readyz', timeout=5)"]

  publisher:
    <<: *program
    hostname: publisher
    command: quorumbook history publish --metrics publisher:7405 --data /data --json
    env_file: [./machines/publisher/env/publisher.env]
    volumes: ["./machines/publisher/data:/data"]
    depends_on: [nats, recorder]
    healthcheck:
      test: [CMD, python, -c, "from urllib.request import urlopen; urlopen('http://publisher:7405/readyz', timeout=5)"]

  # LMDB tells its readers apart by process ID, so a backup shares its node's PID namespace. It then
  # restarts with the node, and can share its network, too.
  backup-1:
    <<: *program
    pid: service:node-1
    network_mode: service:node-1
    command: quorumbook backup run 1 --metrics node-1:7403 --data /data --json
    env_file: [./machines/node-1/env/backup.env]
    volumes: ["./machines/node-1/data:/data", "./volumes/backups:/backups"]
    healthcheck:
      test: [CMD, python, -c, "from urllib.request import urlopen; urlopen('http://node-1:7403/readyz', timeout=5)"]

  backup-2:
    <<: *program
    pid: service:node-2
    network_mode: service:node-2
    command: quorumbook backup run 2 --metrics node-2:7403 --data /data --json
    env_file: [./machines/node-2/env/backup.env]
    volumes: ["./machines/node-2/data:/data", "./volumes/backups:/backups"]
    healthcheck:
      test: [CMD, python, -c, "from urllib.request import urlopen; urlopen('http://node-2:7403/readyz', timeout=5)"]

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
    ports: ["${HTTPS_PORT}:${HTTPS_PORT}"]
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
