"""Opens accounts for generated traders in a protected exchange on a development chain.

Operators can do nothing for an account there. So a few wallets deposit, register a key, share
their money out among subaccounts, and approve the brokers that send the load.
"""

import asyncio
import secrets
import time
from collections.abc import Sequence
from typing import Final

from nacl.signing import SigningKey

from quorumbook.client.approvals import DAY_NS
from quorumbook.client.wallet import KeyRegistry, Wallet
from quorumbook.cluster.demo.load.bulk_session import BulkSession
from quorumbook.cluster.demo.load.flow_setup import execute
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.services.settlement.bound_vault import deposit
from quorumbook.node.domain.rights import Rights
from quorumbook.node.domain.units import MAX_SUPPLY
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.wallet.registration import NO_VAULT

_DAYS: Final = 300


async def open_approved_accounts(
    deployment: Deployment,
    keys: Sequence[SigningKey],
    modes: Sequence[int],
    brokers: Sequence[SigningKey],
    amount: int,
) -> list[int]:
    """Make an owner for each key, with a subaccount in each mode. Each account gets `amount`.

    Return the numbers of the accounts, each owner's after those of its subaccounts.
    """
    wallets = [Wallet(secrets.token_bytes(32)) for _ in keys]
    owners = [wallet.address for wallet in wallets]
    await asyncio.to_thread(deposit, deployment.root, owners, amount * (len(modes) + 1))
    accounts = []
    for wallet, key in zip(wallets, keys, strict=True):
        accounts += await approve_brokers(deployment, wallet, key, brokers, modes, amount)
    return accounts


async def approve_brokers(
    deployment: Deployment,
    wallet: Wallet,
    key: SigningKey,
    brokers: Sequence[SigningKey],
    modes: Sequence[int] = (),
    amount: int = 0,
    vault: tuple[int, bytes] = (0, NO_VAULT),
) -> list[int]:
    """Do the same for one wallet that has deposited. Name the vault if the folder does not."""
    registry = KeyRegistry.local(deployment.root)
    public = bytes(key.verify_key)
    registration = await registry.prepare(
        wallet.address, public, Rights.WITHDRAW, days=_DAYS, vault=vault
    )
    owner = (await registry.register(registration, wallet.sign(registration))).account

    def open_subaccounts(out: CommandFrames) -> None:
        for mode in modes:
            out.subaccount_open(owner, mode)

    def share_and_approve(out: CommandFrames) -> None:
        for number, account in enumerate(subaccounts, 1):
            out.transfer(owner, account, amount, number)
        for broker in brokers:
            now_ns = time.time_ns()
            for account in (*subaccounts, owner):
                out.approval_set(
                    account,
                    Rights.TRADE.value,
                    bytes(broker.verify_key),
                    expiry_ns=now_ns + _DAYS * DAY_NS,
                    nonce=now_ns,
                    slot=0,
                    own_account=0,
                    amount=0,
                    window_ns=DAY_NS,
                    order_value=MAX_SUPPLY,
                    spend=MAX_SUPPLY,
                    allowed=(),
                )

    endpoints = [member.client for member in deployment.members]
    session = BulkSession(endpoints, key, authorities=deployment.client_authorities())
    await session.open()
    try:
        subaccounts = await execute(session, open_subaccounts)
        await execute(session, share_and_approve)
    finally:
        await session.close()
    return [*subaccounts, owner]
