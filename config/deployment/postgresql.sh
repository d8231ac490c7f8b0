#!/bin/sh
# Runs PostgreSQL for exchange-compose.yml. The first start creates the exchange's user and database.
set -eu
PATH=$(echo /usr/lib/postgresql/*/bin):$PATH
cd /data

# In a folder of its own until it is complete, so that an interrupted first start begins again.
if [ ! -d main ]; then
  rm -rf new
  initdb -D new -E UTF8 -A reject -U postgres >/dev/null
  echo 'host quorumbook quorumbook,+quorumbook_programs all scram-sha-256' >new/pg_hba.conf
  echo 'local all postgres trust' >>new/pg_hba.conf
  pg_ctl -D new -o "-k /tmp -h ''" -s -w start
  psql -h /tmp -U postgres -qX -v ON_ERROR_STOP=1 -f /settings/setup.sql
  pg_ctl -D new -s -w stop
  mv new main
fi
# Programs send their passwords only over TLS. Channel binding makes an authority unnecessary.
if [ ! -f main/server.crt ]; then
  (umask 077 && openssl req -x509 -newkey rsa:2048 -nodes -days 36500 -subj /CN=postgresql \
    -keyout main/server.key -out new.crt 2>/dev/null)
  mv new.crt main/server.crt
fi
exec postgres -D main -k /tmp -h '*' -l
