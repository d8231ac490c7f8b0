"""The steps of the page on changing servers and people, under systemd, in the small exchange."""

import json
import re
import socket
import ssl
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from itertools import pairwise
from pathlib import Path
from typing import Final

import pytest
from web3 import Web3

from tests.support.namespaces.guide import WAIT_SECONDS
from tests.support.namespaces.hosts import NEW_OPERATOR, SERVER
from tests.support.namespaces.launching import (
    ANA,
    APPROVE,
    BEN,
    CHANGE,
    CLEO,
    CONSENT,
    DONE,
    JOIN,
    KEY,
    PLAN,
    World,
)
from tests.support.paths import ROOT
from tests.support.waiting import wait_until

DAN, NEW_NODE = NEW_OPERATOR, 14
_ADMINISTRATORS: Final = re.findall(
    r"(?s)\[administrators\]\n   dan.*?\n\n",
    (ROOT / "docs/operate/apply.md").read_text(),
)[0]
_BOT: Final = Path(__file__).with_name("bot.py")
_FAILOVER_SECONDS: Final = 10
"""Two elections, with the slow timing that these machines have."""


@contextmanager
def bot_trading(world: World, nodes: Sequence[str]) -> Iterator[None]:
    """Let a bot on Cleo's computer trade at the nodes during a block. Each command must succeed."""
    team = world.team
    if not (team.outside / "safe/bot.key").exists():
        world.ask("keys register bot --wallet /media/safe/alice.key")
        team.type(BEN, "cp exchange/keys/bot.key /media/safe")
    team.type(
        CLEO,
        "cp exchange/authority/authorities.pem .; rm -f bot-ends bot-code; set +e\n"
        f"(python {_BOT} /media/safe/bot.key authorities.pem bot-ends {' '.join(nodes)}\n"
        "echo $? >bot-code) &>bot-times &",
    )
    yield
    ending = "touch bot-ends; until [ -s bot-code ]; do sleep 1; done; cat bot-times bot-code"
    *lines, code = team.type(CLEO, ending).splitlines()
    assert code == "0", "\n".join(lines[-30:])
    longest = max(later - earlier for earlier, later in pairwise(map(float, lines)))
    sys.stdout.write(f"the bot placed {len(lines)} orders, at most {longest:.1f} s apart\n")
    assert longest < _FAILOVER_SECONDS


def edit(world: World, *replacements: tuple[str, str], more: str = "") -> None:
    """Let Ben edit a copy of the public file in use."""
    text = world.team.type(BEN, "cat exchange/exchange.toml")
    for old, new in replacements:
        text, count = re.subn(old, new, text, count=1)
        assert count, old
    world.file = f"{text}\n{more}"
    (world.team.home(BEN) / "exchange.toml").write_text(world.file)


def invite(
    world: World, servers: Sequence[int], operators: Sequence[int], options: str, code: int
) -> None:
    """Let Ben lead a change that ends with `code`, and the others begin their commands."""
    team = world.team
    for number in {*servers} - team.machines.keys():
        team.add(number)
    world.lead(BEN, f"sh -c '{CHANGE.strip()} {options}; [ $? = {code} ]'")
    for number in (*servers, *operators):
        team.accept(BEN, number, APPROVE if number in operators else JOIN, is_new=False)


def change(world: World, servers: Sequence[int], options: str = "", code: int = 0) -> None:
    """Carry out a change with Cleo."""
    invite(world, servers, (CLEO,), options, code)
    world.team.call((BEN, CLEO), servers)
    world.team.finish()


def repeat(world: World, command: str = CHANGE) -> str:
    """Let Ben repeat his command, and return its output with the exit code."""
    return world.team.type(BEN, f"{command.strip()} 2>&1 && echo code 0 || echo code $?")


def let_ana_leave(world: World) -> None:
    """Dan and his node take the places of Ana and hers. Her node runs on, and she does nothing."""
    team = world.team
    team.add(DAN)
    key = re.findall("[0-9a-f]{64}", team.type(DAN, KEY))[0]
    edit(world, ('ana = ".*"', f'dan = "{key}"'), ("10.0.0.11", "10.0.0.14"), more=_ADMINISTRATORS)
    world.bucket = world.bucket | world.next_bucket_key
    team.export(BEN, world.bucket)
    assert "LEAVING PERMANENTLY: ana" in team.type(BEN, PLAN)
    world.servers = servers = (NEW_NODE, *(one for one in world.servers if one != 11))
    invite(world, servers, (CLEO, DAN), "", 3)
    team.read(CLEO, "type their fingerprint")
    team.type(CLEO, "cp exchange/next-authorities.pem authorities.pem")  # For her bot.
    team.call((BEN, CLEO, DAN), servers)
    team.finish()


def finish_change(world: World) -> None:
    """Pay for gas, let the guardian agree and a day pass, and confirm the tasks."""
    team, chain = world.team, world.chain
    assert "is unfinished: signers" in team.type(BEN, "quorumbook doctor --wide || :")
    amount, payer = re.findall(r"needs (\S+) ETH at (\w+)", repeat(world))[0]
    chain.ask("anvil_setBalance", payer, hex(Web3.to_wei(amount, "ether")))
    assert "guardian approve" in repeat(world)
    consent = CONSENT.replace("VAULT", world.vault).replace(
        "--wallet guardian.key", "--print --json"
    )
    assert world.guardian
    for transaction in json.loads(team.type(BEN, f"cd exchange; {consent.strip()}")):
        world.guardian.execute(transaction)
    assert "code 3" in repeat(world, DONE)
    chain.ask("evm_increaseTime", 86_400)
    wait_until(lambda: "code 0" in repeat(world), WAIT_SECONDS, every=10)
    assert "is unfinished" not in team.type(BEN, "quorumbook doctor --wide || :")


def _is_accepted_as_peer(world: World, number: int) -> bool:
    """Return whether node 2 completes a TLS handshake with the certificate of a node's server."""
    (file,) = world.team.machines[number].root.glob("var/lib/quorumbook/node-*/tls/peers.pem")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.load_cert_chain(file)
    with context.wrap_socket(socket.create_connection(("10.0.0.12", 7_421), 30)) as connection:
        try:
            # In TLS 1.3, a client learns of a refusal only after its part of the handshake.
            connection.unwrap().close()
        except ssl.SSLError, ConnectionError:
            return False
    return True


def try_her_secrets(world: World) -> None:
    """Her key, her node's certificate, the passwords and the backup key open nothing."""
    team = world.team
    team.type(ANA, team.with_safe(ANA, "quorumbook safe open SAFE opened"))
    team.type(DAN, "cp exchange/authority/authorities.pem exchange/members.toml /media/safe")
    team.type(
        ANA, "cp /media/safe/authorities.pem opened/authority; cp /media/safe/members.toml opened"
    )
    with pytest.raises(AssertionError, match=r"(?i)revoked"):
        team.type(ANA, "quorumbook risk stop venue --data opened")
    assert [_is_accepted_as_peer(world, number) for number in (11, NEW_NODE)] == [False, True]

    passwords = json.loads(team.type(ANA, "cat opened/authority/passwords.json"))
    for role, password in passwords.items():
        login = f"postgresql://quorumbook_{role}:{password}@10.0.0.{SERVER}/quorumbook"
        assert "authentication failed" in team.type(ANA, f"psql {login} -c '' 2>&1 || :")
    team.type(DAN, "quorumbook history fills 2")

    variables = team.type(12, "cat /etc/quorumbook/backup.env")
    assert f"AWS_ACCESS_KEY_ID={world.bucket['AWS_ACCESS_KEY_ID']}\n" in variables
    (store,) = re.findall("QUORUMBOOK_BACKUPS=(.*)", variables)
    for number in (ANA, DAN):
        team.export(number, world.bucket)
    with pytest.raises(AssertionError, match="key"):
        team.type(ANA, f"quorumbook backup try {store} --data opened")
    team.type(DAN, f"quorumbook backup try {store}")
    old = f"{store.rpartition('/')[0]}/${{kept#*-}}"
    team.type(
        BEN,
        "cd exchange; kept=$(echo backups-*)\n"
        f"quorumbook backup try {old} --backup-key $kept/backup.key --replicas $kept/replicas.txt",
    )
