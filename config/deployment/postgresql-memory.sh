#!/bin/sh
# Prints PostgreSQL's settings for this machine's memory and disk. install.sh runs it.
# Its optional arguments replace what it measures: the memory and the disk's size, both in MiB.
set -eu

measured_memory() {
  memory=$(awk '$1 == "MemTotal:" { print int($2 / 1024) }' /proc/meminfo)
  # A container's limit with version 2 or 1 of cgroups, or "max".
  limit=$(cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null | head -n 1)
  case $limit in
    '' | *[!0-9]*) echo "$memory" ;;
    *) within 1 $((limit / 1048576)) "$memory" ;;
  esac
}
within() { echo $(($2 < $1 ? $1 : $2 > $3 ? $3 : $2)); }

memory=${1:-$(measured_memory)}
disk=${2:-$(df -Pm /var/lib/postgresql/ | awk 'NR == 2 { print $2 }')}
case $memory$disk in
  *[!0-9]*) echo "usage: postgresql-memory.sh [MEMORY_IN_MIB [DISK_IN_MIB]]" >&2; exit 2 ;;
esac

# The usual quarter for buffers leaves room for the web processes that may share this machine.
# A larger log means fewer checkpoints, but may take only a twentieth of the disk.
# Without backend_flush_after, the kernel would collect the pages that do not fit into the buffers,
# and write them all at once. A node on the same disk would wait for that with every order.
cat <<END
# Written by postgresql-memory.sh for $memory MiB of memory and a disk of $disk MiB.
shared_buffers = $(within 128 $((memory / 4)) 32768)MB
effective_cache_size = $(within 256 $((memory / 2)) 1048576)MB
maintenance_work_mem = $(within 64 $((memory / 32)) 1024)MB
max_wal_size = $(within 1024 $((memory / 2 < disk / 20 ? memory / 2 : disk / 20)) 16384)MB
backend_flush_after = 256kB
END
