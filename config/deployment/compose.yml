# Three nodes, as a trial. docs/operate/bare-nodes.md has the commands.
# On several machines, run one of these services on each.

x-node: &node
  image: localhost/quorumbook
  restart: on-failure:5
  stop_grace_period: 1m
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: [no-new-privileges]
  ulimits: { nofile: 65536 }

services:
  node-1:
    <<: *node
    hostname: node-1
    volumes: ["../../.quorumbook/node-1:/data"]
    healthcheck:
      test: python -c "from urllib.request import urlopen; urlopen('http://node-1:7412/readyz', timeout=5)"

  node-2:
    <<: *node
    hostname: node-2
    volumes: ["../../.quorumbook/node-2:/data"]
    healthcheck:
      test: python -c "from urllib.request import urlopen; urlopen('http://node-2:7422/readyz', timeout=5)"

  node-3:
    <<: *node
    hostname: node-3
    volumes: ["../../.quorumbook/node-3:/data"]
    healthcheck:
      test: python -c "from urllib.request import urlopen; urlopen('http://node-3:7432/readyz', timeout=5)"

  # The command line: podman-compose -f config/deployment/compose.yml run --rm cli quorumbook status
  cli:
    image: localhost/quorumbook
    profiles: [cli]
    command: quorumbook status  # podman-compose 1.0 ignores profiles, and `up` runs this, too.
    environment: { QUORUMBOOK_DATA: /data/cluster }
    volumes: ["../../.quorumbook:/data/cluster"]
