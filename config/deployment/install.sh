#!/bin/sh
# `quorumbook join` runs this as root, with a tar archive of a new server's first files as its input.
# It creates the users and units, and starts PostgreSQL, Caddy and Prometheus. `join` then writes the
# programs' keys and settings.
set -eu
here=$(dirname "$(readlink -f "$0")")
data=/var/lib/quorumbook
cd /

fail() { echo "install.sh: $1" >&2; exit 1; }
[ "$(id -u)" = 0 ] || fail "run it as root"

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
