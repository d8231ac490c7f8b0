#!/bin/sh
# Installs one machine's folder from `quorumbook create --url`. It runs as root on that machine:
#   tar -C exchange/machines/HOST -cf HOST.tar .                  on the operator's machine
#   /opt/quorumbook/config/deployment/install.sh < HOST.tar       here
# It starts PostgreSQL, Caddy and Prometheus. The units in /etc/quorumbook/units are started
# separately, because a restore fills the database first.
set -eu
here=$(dirname "$(readlink -f "$0")")
data=/var/lib/quorumbook
cd /

fail() { echo "install.sh: $1" >&2; exit 1; }
[ "$(id -u)" = 0 ] || fail "run it as root"
[ ! -t 0 ] || fail "it reads the machine's folder from its input: install.sh < HOST.tar"

given=$(mktemp -d /var/lib/quorumbook-install.XXXXXX)
trap 'rm -rf "$given"' EXIT
mkdir "$given/files"
files=$given/files
tar -C "$files" -x --no-same-owner
[ -f "$files/units" ] || fail "the input is not a machine's folder: it has no file 'units'"

# A node whose folder is replaced forgets its votes and its log.
for entry in "$data"/*; do
  [ ! -e "$entry" ] || [ "$entry" = "$data/lost+found" ] || fail "$data is not empty; nothing was changed"
done
for server in caddy prometheus postgresql; do
  [ ! -d "$files/$server" ] || [ -d "/etc/$server" ] || fail "this machine needs: apt install $server"
done
[ ! -d "$files/postgresql" ] || command -v ip >/dev/null || fail "this machine needs: apt install iproute2"

systemd-sysusers "$here/sysusers.conf"
for unit in "$here"/*.service "$here"/*.timer; do
  [ ! -e "$unit" ] || install -m 0644 "$unit" /etc/systemd/system/
done
install -d /etc/quorumbook
install -m 0644 "$files/units" /etc/quorumbook/
[ ! -d "$files/env" ] || install -m 0600 "$files"/env/*.env /etc/quorumbook/
for certificates in "$files"/env/*.pem; do
  [ ! -e "$certificates" ] || install -m 0644 "$certificates" /etc/quorumbook/
done
if [ -d "$files/markets" ]; then
  (cd "$files/markets" && find . -type f -exec install -D -m 0640 -g quorumbook {} /etc/quorumbook/{} \;)
fi
[ ! -d "$files/claimer" ] || install -d -o quorumbook -g quorumbook -m 0700 "$data-claimer"
if [ -f "$files/claimer/gas.key" ]; then
  [ ! -e "$data-claimer/gas.key" ] || cmp -s "$files/claimer/gas.key" "$data-claimer/gas.key" ||
    fail "$data-claimer has another gas.key, which may hold ETH; move it away"
  install -o quorumbook -g quorumbook -m 0600 "$files/claimer/gas.key" "$data-claimer/"
fi

# On a server that has joined, `machine sync` keeps these files current.
drop_in() { install -D -m 0644 "$2" "/etc/systemd/system/$1.service.d/quorumbook.conf"; }
drop_in chrony "$here/restart.conf"
[ ! -d "$files/caddy" ] || drop_in caddy "$here/restart.conf"
if [ -d "$files/prometheus" ]; then
  drop_in prometheus "$here/restart.conf"
  drop_in prometheus-alertmanager "$here/restart.conf"
fi
if [ -d "$files/postgresql" ]; then
  host=$(sed -n "s/^listen_addresses = 'localhost,\(.*\)'$/\1/p" "$files/postgresql/quorumbook.conf")
  sed "s/@HOST@/$host/g" "$here/postgresql-unit.conf" >"$given/postgresql-unit.conf"
  drop_in postgresql@ "$given/postgresql-unit.conf"
fi
install -D -m 0644 "$here/needrestart.conf" /etc/needrestart/conf.d/quorumbook.conf
install -D -m 0644 "$here/unattended-upgrades.conf" /etc/apt/apt.conf.d/zz-quorumbook
systemctl daemon-reload

if [ -d "$files/postgresql" ]; then
  set -- /etc/postgresql/*/main
  [ $# = 1 ] && [ -d "$1" ] || fail "expected one PostgreSQL cluster, /etc/postgresql/VERSION/main"
  install -m 0644 "$files/postgresql/quorumbook.conf" "$1/conf.d/"
  sh "$here/postgresql-memory.sh" >"$given/quorumbook-memory.conf"
  install -m 0644 "$given/quorumbook-memory.conf" "$1/conf.d/"
  rule='hostssl quorumbook quorumbook,+quorumbook_programs all scram-sha-256'
  grep -qxF "$rule" "$1/pg_hba.conf" || echo "$rule" >>"$1/pg_hba.conf"
  # Debian's first rules would let every program of the user quorumbook in as the database's owner.
  rule='local all quorumbook peer map=quorumbook'
  grep -qxF "$rule" "$1/pg_hba.conf" || sed -i "1i $rule" "$1/pg_hba.conf"
  rule='quorumbook root quorumbook'
  grep -qxF "$rule" "$1/pg_ident.conf" || echo "$rule" >>"$1/pg_ident.conf"
  systemctl restart postgresql
  # A standby has an empty script, because it gets everything from its primary.
  [ ! -s "$files/postgresql/setup.sql" ] || setpriv --reuid postgres --regid postgres --init-groups \
    psql -qX -v ON_ERROR_STOP=1 <"$files/postgresql/setup.sql"
fi
if [ -d "$files/caddy" ]; then
  install -m 0640 -g caddy "$files"/caddy/* /etc/caddy/
  systemctl restart caddy
fi
if [ -d "$files/prometheus" ]; then
  install -m 0644 "$files"/prometheus/* /etc/prometheus/
  systemctl restart prometheus
fi

# Last, so that the script can be run again after a failure above.
install -d -o quorumbook -g quorumbook -m 0700 "$data"
if [ -d "$files/data" ]; then
  chown -R quorumbook: "$files/data"
  mv "$files"/data/* "$data/"
fi
sync -f "$data"
echo "installed; not started yet: $(xargs <"$files/units")"
