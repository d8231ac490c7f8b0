"""The files of the project that come from the table: units and Prometheus's jobs."""

import json
from collections import defaultdict
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.deploy.programs import (
    BACKUP_DUMP,
    BACKUP_TRIAL,
    NODE,
    PROGRAMS,
)
from quorumbook.cluster.operations.machines.units import OF_A_MACHINE, unit_name, unit_text
from quorumbook.cluster.runtime.local.deployment import (
    DEFAULT_BASE_PORT,
    LOCAL_HOST,
    PORTS_PER_NODE,
)

ALERTMANAGER_JOB: Final = """\
  - job_name: quorumbook-alertmanager
    static_configs:
      - targets: ["127.0.0.1:9093"]
"""
"""Its metrics show whether a receiver refuses notifications."""
_JOBS: Final = ("config/monitoring/prometheus.yml", "scrape_configs:\n")


def generated_files(project: Path) -> dict[Path, str]:
    """Return what each file should contain."""
    files = {
        project / "config" / "deployment" / f"{unit_name(kind)}.service": unit_text(kind)
        for kind in (*PROGRAMS, BACKUP_TRIAL, BACKUP_DUMP, *OF_A_MACHINE)
        if kind.unit is not None
    }
    name, mark = _JOBS
    files[project / name] = (project / name).read_text().partition(mark)[0] + mark + _jobs()
    return files


def job_entry(job: str, targets: list[str]) -> str:
    """Return one job for prometheus.yml."""
    listed = json.dumps(targets)
    return f"  - job_name: {job}\n    static_configs:\n      - targets: {listed}\n"


def _jobs() -> str:
    """Return the jobs for a cluster of three. Those of the other programs are comments."""
    jobs = defaultdict(list)
    for kind in (*PROGRAMS, *OF_A_MACHINE):
        for number in range(1, 4 if kind.port_step == PORTS_PER_NODE else 2) if kind.job else ():
            by_hand = "" if kind.folder else kind.unit_port
            port = by_hand or kind.port_of(DEFAULT_BASE_PORT, number)
            jobs[kind.job].append(f"{LOCAL_HOST}:{port}")
    entries = [job_entry(NODE.job, jobs.pop(NODE.job)), ALERTMANAGER_JOB]
    for job, targets in jobs.items():
        entries.append("".join(f"  #{line[1:]}\n" for line in job_entry(job, targets).splitlines()))
    return "\n".join(entries)
