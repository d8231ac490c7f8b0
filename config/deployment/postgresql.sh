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
exec postgres -D main -k /tmp -h '*'
