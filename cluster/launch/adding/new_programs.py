"""Writes the files of added programs on a server that runs. It starts none of them."""

import json
import os
import re
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from quorumbook.cluster.deploy.programs import CLAIMER
from quorumbook.cluster.launch.adding.additions import MARKET_PROGRAMS, name_of, with_programs
from quorumbook.cluster.launch.machine import Machine
from quorumbook.cluster.launch.machine_keys import key_text
from quorumbook.cluster.launch.messages import Addition, Agreement, Secrets, encode
from quorumbook.cluster.launch.people import Person
from quorumbook.cluster.launch.safes import AGREEMENT, PUBLIC_FILE, files_in, write_files
from quorumbook.cluster.launch.settings import Local, scratch_in, write_folders
from quorumbook.cluster.launch.upkeep.configuring import update_web_file
from quorumbook.cluster.launch.waiting import RefusedError
from quorumbook.cluster.local.secret_files import create, make_folder
from quorumbook.cluster.machines import own_keys
from quorumbook.cluster.machines.generated import job_entry
from quorumbook.cluster.machines.units import REPORTER
from quorumbook.cluster.markets.resolvers.sources import CHAINS_VARIABLE
from quorumbook.cluster.markets.secret_addresses import SECRET_PREFIX
from quorumbook.cluster.public_file.exchange_file import read_exchange, rewritten_text
from quorumbook.config import Endpoint
from quorumbook.config.durable_files import write_whole
from quorumbook.config.loading import read
from quorumbook.config.text_files import read_text

_JOB: Final = re.compile(
    r"  - job_name: (\S+)\n    static_configs:\n"
    r'      - targets: (\[(?:"[^"\\\n]*"(?:, (?="))?)*\])\n'
)
_JOBS: Final = "scrape_configs:\n"
_OF_MARKETS: Final = ("MARKETS", CHAINS_VARIABLE, SECRET_PREFIX)
_OF_THE_CLAIMER: Final = ("claimed_from", "relayer")


@dataclass(frozen=True, slots=True)
class NewPrograms:
    """Each step may be repeated, and leaves the administrator's local settings alone."""

    machine: Machine
    person: Person
    agreement: Agreement
    addition: Addition

    def install(self, keys: Mapping[str, bytes], secrets: Secrets, local: Local) -> None:
        """Take what is new from the folder that an empty server would get."""
        machine = self.machine
        with scratch_in(machine.progress) as scratch:
            folder = write_folders(scratch, self.agreement, secrets, local).folder(machine.host)
            self._keys(folder / "data", keys)
            self._data(folder / "data")
            self._variables(folder / "env")
            self._markets(folder / "markets")
            for jobs in folder.glob("prometheus/prometheus.yml"):
                self._targets(jobs.read_text())
        added = (f"quorumbook-{part}" for part in self.addition.programs[machine.host])
        units = "".join(f"{one}\n" for one in dict.fromkeys([*machine.units, *added]))
        write_whole(machine.settings / "units", units.encode(), 0o644)
        path, proposal = machine.settings / PUBLIC_FILE, self.agreement.proposal
        file = with_programs(read_exchange(path), proposal.file)
        write_whole(path, rewritten_text(file, read_text(path), proposal.text).encode(), 0o644)
        write_whole(machine.settings / AGREEMENT, encode(self.agreement))

    def _keys(self, data: Path, keys: Mapping[str, bytes]) -> None:
        machine = self.machine
        for key in (one for one in own_keys.read_own_keys(data).keys if one.name in keys):
            file, text = Path(os.path.normpath(machine.data / key.file)), key_text(keys[key.name])
            if not file.is_relative_to(machine.data):  # Only root can make the claimer's folder.
                make_folder(file.parent)
                machine.own(file.parent, "quorumbook")
            with machine.as_programs_user():
                make_folder(file.parent)
                if not file.exists():
                    create(file, text)
                elif file.read_bytes() != text:
                    raise RefusedError(f"{file} is not the approved key: move it away")

    def _data(self, data: Path) -> None:
        machine = self.machine
        files = files_in(data, own_keys.FILE, "web/maker.address")
        login = files_in(data, "history/address")
        webs = data.glob("web-*/web.toml") if CLAIMER.name in self.addition.parts else ()
        chains = {one.relative_to(data): read(one)["chain"] for one in webs}
        with machine.as_programs_user():
            files |= {
                name: one for name, one in login.items() if not (machine.data / name).exists()
            }
            write_files(machine.data, files)
            for name, chain in chains.items():
                table = {key: chain[key] for key in _OF_THE_CLAIMER}
                update_web_file(machine.data / name, {}, {"chain": table})

    def _variables(self, folder: Path) -> None:
        """Write those of the new programs, and those that a changed markets file needs."""
        machine = self.machine
        added = self.addition.programs[machine.host]
        for part in (*added, *(one.removeprefix("quorumbook-") for one in machine.units)):
            reads_markets = self.addition.changes_markets and name_of(part) in MARKET_PROGRAMS
            if part not in added and not reads_markets:
                continue
            name = f"{part.replace('@', '-')}.env"
            own, file = machine.variables(name), machine.settings / name
            lines = file.read_text().splitlines() if file.exists() else []
            for line in (folder / name).read_text().splitlines():
                key, _, value = line.partition("=")
                if own.get(key) != value and (part in added or key.startswith(_OF_MARKETS)):
                    lines.append(line)  # The last value of a variable counts.
            write_whole(file, "".join(f"{line}\n" for line in lines).encode())

    def _markets(self, folder: Path) -> None:
        settings = self.machine.settings
        owner = os.geteuid(), self.machine.data.stat().st_gid
        for name, content in files_in(folder, "**/*").items():
            if (file := settings / name).exists():
                if not self.addition.changes_markets or file.read_bytes() == content:
                    continue
                write_whole(copy := file.with_name(f"{file.name}.before"), file.read_bytes())
                self.person.warn(f"the approved file replaces {file}. The old one is now {copy}")
            for parent in (settings / one for one in reversed(Path(name).parents)):
                if not parent.exists():
                    parent.mkdir()
                    parent.chmod(0o755)
            write_whole(file, content, 0o640, owner=owner)

    def _targets(self, generated: str) -> None:
        """Let Prometheus read the new programs, and the reporters of new servers."""
        path, file = (
            self.machine.root / "etc/prometheus/prometheus.yml",
            self.agreement.proposal.file,
        )
        if not path.exists():
            return
        port, text = REPORTER.port_of(file.base_port), path.read_text()
        wanted = {job: json.loads(targets) for job, targets in _JOB.findall(generated)}
        wanted[REPORTER.job] = [str(Endpoint(host, port)) for host in file.hosts.all]
        own = {found[1]: found for found in _JOB.finditer(text)}
        for job, targets in wanted.items():
            if not (missing := [one for one in targets if one not in text]):
                continue
            if job in own:
                text = text.replace(own[job][0], job_entry(job, json.loads(own[job][2]) + missing))
            elif own and _JOBS in text and job not in text:
                text = text.replace(_JOBS, _JOBS + job_entry(job, missing), 1)
            else:
                self.person.warn(f"{path} was edited: add {', '.join(missing)} to the job {job}")
        write_whole(path, text.encode(), 0o644)
        self.machine.restart(["prometheus"], if_running=True)
