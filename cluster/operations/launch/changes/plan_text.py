"""A change's plan in words: its steps, its waits, its effects on users, and people's tasks."""

from collections.abc import Iterator
from typing import Final

from quorumbook.cluster.operations.deploy.programs import OF_MARKETS, WEBHOOKS
from quorumbook.cluster.operations.launch.machine_keys import PROGRAMS_WALLETS
from quorumbook.cluster.operations.launch.messages import SIGNER, Proposal
from quorumbook.cluster.operations.launch.quoting import quoted
from quorumbook.cluster.operations.machines.plan import DATABASE_CLIENT
from quorumbook.cluster.operations.public_file.change_plans import Change, program_in

BOTH_AUTHORITIES: Final = "next-authorities.pem"
"""In an operator's folder: the old and the new authority, for bots."""


def plan_lines(proposal: Proposal) -> list[str]:
    """Return the plan. It names hosts, so each line is marked as the leader's text."""
    assert proposal.change is not None
    change, lines = proposal.change, []
    sections = {
        "The plan:": [*_steps(proposal, change)],
        "It waits for:": [*_waits(proposal, change)],
        "Users notice:": [*_effects(proposal, change)] or ["nothing."],
        "Only people can do the following. Until then, the change is unfinished:": [
            f"{name}: {text}" for name, text in tasks_of(proposal).items()
        ],
    }
    for heading, texts in sections.items():
        lines += [heading, *quoted(texts)] * bool(texts)
    return lines


def main_terms(proposal: Proposal) -> Iterator[str]:
    """Yield what decides who gets the money. It has no free text."""
    assert proposal.change is not None
    change, operators = proposal.change, proposal.file.operators
    for name in change.newcomers:
        yield f"NEW OPERATOR {name}. Hear this key from that person: {operators[name]}"
    if change.leavers:
        yield f"LEAVING PERMANENTLY: {', '.join(change.leavers)}."
    if change.new_programs:
        yield f"These programs are added: {', '.join(change.new_programs)}."
    if change.ended_programs:
        yield f"These programs end: {', '.join(change.ended_programs)}."
    if moving := sorted(name for name, one in change.handed.items() if one.public):
        yield f"Other servers get these keys: {', '.join(moving)}. Check whose."
    if {*change.exposed} & {*change.hosts}:
        yield "AN EXPOSED SERVER GETS NEW SECRETS. Sign only when its former root is locked out."
    if change.may_rotate:
        yield "THE VAULT'S SIGNERS MAY CHANGE. Check that nobody is root on two nodes."
    if change.changes_markets:
        yield "THE MARKETS FILE CHANGES. Its sources decide results: read all of it."
    if "resolver" in _programs(change.added):
        yield "RESOLVERS DECIDE RESULTS. Check who controls each of their servers."
    if change.changes_url:
        yield "THE DOMAIN CHANGES. WALLETS FROM PASSKEYS WORK ONLY AT THE OLD ONE."


def _programs(parts: dict[str, list[str]]) -> set[str]:
    return {program_in(part) for some in parts.values() for part in some}


def _renews_web_keys(change: Change) -> bool:
    return "web" in change.handed and not change.handed["web"].public


def _steps(proposal: Proposal, change: Change) -> Iterator[str]:
    file = proposal.file
    if change.resumes:
        yield "It finishes the last change, which was approved and then interrupted."
    for host in change.hosts:
        has_server = host in change.new_servers
        server = f"The {'NEW server' if has_server else 'server'} {host}"
        gets, loses = (", ".join(one.get(host, ())) for one in (change.added, change.removed))
        news = [f"gets {gets}"] * bool(gets) + [f"stops {loses}"] * bool(loses)
        usual = "takes the lost one's place" if host == proposal.replaced else "gets new settings"
        people = " and ".join(sorted(file.administrators_of(host)))
        yield f"{server} {', and '.join(news) or usual}." + f" Root: {people}." * bool(people)
    for host in change.absent_servers:
        yield f"The server {host} leaves, and need not take part."
    if old := change.old_node:
        new = max(proposal.nodes, key=lambda one: one.number)
        yield f"Node {new.number} on {new.host} takes the place of node {old.number} on {old.host}."
        if SIGNER in change.saved_keys:
            yield "Its administrator brings the signer's key with `join --safe`."
        elif file.has_vault:
            yield "It makes a new signer's key, and the old one is rotated out of the vault."
    for name, handover in sorted(change.handed.items()):
        if handover.public:
            yield f"{handover.giver} encrypts the key {name} for the servers that need it."
        else:
            yield f"{handover.giver} makes a new key {name}."
    if change.leavers or change.exposed:
        servers = ", ".join(change.exposed) or "no server"
        yield (
            f"All keys are replaced on: {servers}. If a leaver has been root on any other server, "
            "the leader must begin again with --exposed HOST."
        )
        for name, holders in proposal.holders.items():
            yield f"That includes former holders. {name} stays, and was with {', '.join(holders)}."
    if change.old_backups:
        yield (
            "The certificate authority, the nodes' shared key, the database's passwords and the "
            f"backup key are replaced. Only {proposal.first_operator} will have all. Servers get "
            "the bucket's key that this operator's command was given."
        )
        yield f"Backups begin anew. Those in {change.old_backups.store} stay, with their key."


def _waits(proposal: Proposal, change: Change) -> Iterator[str]:
    hosts = proposal.file.hosts
    newcomers = "".join(f", and {name}" for name in change.newcomers)
    if proposal.file.has_vault:
        yield f"`approve` by {proposal.quorum.size} operators who stay{newcomers}."
    yield f"`join` on {', '.join(change.hosts)}."
    if set(change.new_servers) & set(hosts.nodes):
        yield "the new node to catch up with the others."
    if change.changes_databases and hosts.standby:
        yield "the standby's copy of the whole database."
    if change.renews:
        yield "the first new backup, and the first new dump of the database."
    if change.may_rotate:
        yield (
            "with a new signer: 0.02 ETH for gas, the guardian's consent, and the vault's delay of "
            "one day. Until then, the vault still accepts the old signer."
        )


def _effects(proposal: Proposal, change: Change) -> Iterator[str]:
    file, added, removed = proposal.file, _programs(change.added), _programs(change.removed)
    moves_node = bool(change.old_node or "node" in added)
    if change.renews:
        yield (
            f"Bots with the Python client need a new authority. BEFORE you sign, give them "
            f"{BOTH_AUTHORITIES} from your folder, or they cannot connect again."
        )
    if moves_node:
        addresses = " ".join(str(one.member.client) for one in proposal.nodes)
        yield f"Those bots need the nodes' addresses for their next start: {addresses}."
        yield "Trading pauses as in a failover if the old node leads. Withdrawals wait meanwhile."
    if _renews_web_keys(change):
        yield "ALL API KEYS AND LOGINS END, and each trader must approve the web processes again."
    if change.changes_url:
        yield (
            "Everybody must log in at the new domain, which must point to the proxy before you "
            "sign, and bots need the new address. The old domain is no longer served."
        )
        yield (
            "Users with passkeys reach their money only with their recovery words. Tell them weeks "
            "ahead, and keep the old domain: whoever owns it can use their passkeys."
        )
    if "caddy" in added:
        yield f"The site is down until its domain points to {file.hosts.proxy}."
    if {*file.hosts.web} & {*change.hosts}:
        yield "Web processes restart in turn if their settings change. One alone is down meanwhile."
    if "web" in added and len(file.hosts.web) > 1 and not file.hosts.database_url:
        yield "PostgreSQL restarts once if it needs more connections."
    if change.changes_databases and set(file.hosts.databases) <= set(change.new_servers):
        yield "The database comes from the backups. Its older history needs the old server's safe."
    if paused := sorted(
        added & removed & {*(kind.name for kind in OF_MARKETS), "claimer", "payer"}
    ):
        yield f"These programs pause while they move: {', '.join(paused)}."
    if "claimer" in removed - added:
        yield "Without the claimer, they need ETH to deposit and to get a withdrawal."
    if "maker" in removed - added:
        yield "The maker's orders leave the books. Its positions stay until the markets end."


def tasks_of(proposal: Proposal) -> dict[str, str]:
    """Return what only people can do, by the names that `apply --done` takes."""
    assert proposal.change is not None
    change, tasks = proposal.change, {}
    exposed = {*map(program_in, change.exposed_parts)}
    who = " and ".join(change.leavers) or "the former holder"
    if change.renews:
        tasks["bucket"] = (
            "Give `apply` a NEW key of the bucket. Afterwards revoke the servers' old key at the "
            f"storage provider, and any key that {who} has."
        )
    if change.leavers or change.exposed:
        tasks["access"] = (
            f"Remove {who} from SSH, the VPN, the firewalls, the cloud accounts and the domain's "
            "registrar. On a server that stays, do that BEFORE its `join`."
        )
    if change.leavers:
        tasks["guardian"] = f"Remove {who} from the guardian's and the fee owner's wallets."
    if staying := [one for one in change.exposed if one in change.hosts]:
        tasks["server"] = (
            f"On {', '.join(staying)}, replace the keys of the chain providers and of the markets' "
            "sources. If a back door is possible, install the server anew, with `apply --replace`."
        )
    if "prometheus" in exposed and proposal.file.receivers:
        tasks["alerts"] = "Replace the webhooks and keys that [alerts] names."
    if proposal.file.webhooks and WEBHOOKS.name in exposed | _programs(change.added):
        tasks["webhooks"] = (
            "Give each receiver of webhooks its new secret. Afterwards, `quorumbook webhooks "
            f"secret NAME` prints it on {proposal.file.hosts.recorder}."
        )
    if "caddy" in exposed:
        tasks["site"] = "Revoke the site's TLS certificate, and get one with a new key."
    if change.renews and proposal.file.hosts.database_url:
        tasks["database"] = (
            "As the database's administrator, end all sessions from before the change."
        )
        tasks["database"] += " Replace its owner's password." * (DATABASE_CLIENT in exposed)
    renewed = (
        name.removesuffix("-wallet") for name, one in change.handed.items() if not one.public
    )
    ended = {*exposed, *change.ended_programs, *renewed}
    if wallets := sorted(one for one in PROGRAMS_WALLETS if one.removesuffix("-wallet") in ended):
        tasks["wallets"] = (
            f"Take the money out of the old {', '.join(wallets)}, and fund any new one. The old "
            "keys stay on their servers."
        )
    if disks := sorted({*change.leaving_servers, *change.absent_servers} - {*change.exposed}):
        tasks["disks"] = f"Erase the disks of {', '.join(disks)}, and close the firewalls to them."
    return tasks
