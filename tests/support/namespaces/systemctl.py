"""Stands in for `systemctl` on a machine of a test, where systemd cannot run.

It runs a unit's command with the unit's user, variables and writable folders, and restarts it.
Output goes to /var/log/UNIT, and system calls that the unit forbids to /tmp/forbidden-calls-*.
"""

import re
import shlex
import subprocess
import sys
from collections import defaultdict
from pathlib import Path

UNITS = Path("/etc/systemd/system")
DEBIAN = {
    "caddy": "User=caddy\nExecStart=caddy run --config /etc/caddy/Caddyfile\n"
    "AmbientCapabilities=CAP_NET_BIND_SERVICE\nEnvironment=HOME=/var/lib/caddy",
    "prometheus": "User=prometheus\nExecStart=prometheus",
}
"""What counts here in the units of Debian's packages."""


def read_unit(name: str) -> dict[str, list[str]]:
    """Return the values of each setting of a service."""
    template, at, instance = name.removesuffix(".service").partition("@")
    text = DEBIAN.get(name) or (UNITS / f"{template}{at}.service").read_text()
    settings = defaultdict(list)
    for key, value in re.findall(r"^(\w+)=(.+)$", text.replace("%i", instance), re.MULTILINE):
        settings[key].append(value)
    return settings


def needed(names: list[str]) -> list[Path]:
    """Return the paths of a setting, without those that are optional (-) and absent."""
    paths = {name: Path(name.removeprefix("-")) for name in names}
    return [path for name, path in paths.items() if name[0] != "-" or path.exists()]


def variables_of(unit: dict[str, list[str]]) -> dict[str, str]:
    """Return a unit's environment. Files come after `Environment`, wherever they are named."""
    lines = [word for line in unit["Environment"] for word in shlex.split(line)]
    for file in needed(unit["EnvironmentFile"]):
        lines += [line for line in file.read_text().splitlines() if not line.startswith("#")]
    return {name: value for name, _, value in (line.partition("=") for line in lines)}


def script_of(unit: dict[str, list[str]]) -> str:
    """Return the shell script that runs a unit in a mount namespace of its own."""
    (user,) = unit["User"]
    (group,) = unit["Group"] or [user]
    writable = [word for line in unit["ReadWritePaths"] for word in line.split()]
    for kind, parent in (("State", "/var/lib"), ("Cache", "/var/cache"), ("Runtime", "/run")):
        for name in unit[f"{kind}Directory"]:
            (mode,) = unit[f"{kind}DirectoryMode"] or ["755"]
            subprocess.run(["install", "-d", "-m", mode, f"{parent}/{name}"], check=True)
            subprocess.run(["chown", "-R", f"{user}:{group}", f"{parent}/{name}"], check=True)
            writable.append(f"{parent}/{name}")
    lines = [f"umask {mask}" for mask in unit["UMask"]]
    if unit["ProtectSystem"] == ["strict"]:
        lines.append("mount --bind /var /var")
        lines += [f"mount --bind {path} {path}" for path in needed(writable)]
        lines.append("mount -o remount,bind,ro /var")
    for path in needed([word for line in unit["InaccessiblePaths"] for word in line.split()]):
        empty = "-t tmpfs -o mode=0 none" if path.is_dir() else "--bind /dev/null"
        lines.append(f"mount {empty} {path}")
    rights = "+net_bind_service" if unit["AmbientCapabilities"] else "-all"
    as_user = f"setpriv --reuid {user} --regid {group} --clear-groups --no-new-privs"
    for start in unit["ExecStartPre"] + unit["ExecStart"]:
        command = re.sub(r"\$\{\w+\}", r'"\g<0>"', start)
        command = f"confined {command}" if unit["SystemCallFilter"] else command
        command = f"{as_user} --inh-caps={rights} --ambient-caps={rights} {command}"
        lines.append(f"until {command}; do sleep 1; done" if unit["Restart"] else command)
    return "\n".join(lines)


def start(name: str) -> None:
    """Start a unit. A timer is only checked, and a unit that runs once is waited for."""
    if name.endswith(".timer"):
        assert (UNITS / name).exists(), name
    elif name == "postgresql":
        (version,) = Path("/etc/postgresql").iterdir()
        subprocess.run(["pg_ctlcluster", version.name, "main", "restart"], check=True)
    else:
        unit = read_unit(name)
        variables = [f"{key}={value}" for key, value in variables_of(unit).items()]
        script = f"exec >>/var/log/{name} 2>&1 </dev/null\n{script_of(unit)}"
        process = subprocess.Popen(["env", *variables, "unshare", "--mount", "sh", "-ec", script])
        if unit["Type"] == ["oneshot"] and process.wait():
            sys.exit(f"{name} has failed")


def main() -> None:
    """Do what the arguments say; fail for those that a deployment is not known to use."""
    match sys.argv[1:]:
        case ["daemon-reload"]:
            pass
        case ["enable", "--now", *names] | ["start" | "restart", *names]:
            for name in names:
                start(name)
        case other:
            sys.exit(f"systemctl {other} is not known")


if __name__ == "__main__":
    main()
