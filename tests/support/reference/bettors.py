"""Bettors on the reference exchange, for whom a test sends parlays with the web process's key."""

import asyncio
import secrets

from nacl.signing import SigningKey

from quorumbook.client import Client
from quorumbook.client.keys import load_key
from quorumbook.client.wallet import Wallet
from quorumbook.cluster.demo.load.approved_accounts import approve_brokers
from quorumbook.cluster.runtime.local.deployment import open_deployment
from tests.support.reference.exchange import ReferenceExchange
from tests.support.reference.public_file import SERVER


def add_bettors(exchange: ReferenceExchange, count: int, amount: int) -> list[int]:
    """Fund new wallets that have approved the broker, and return their accounts."""
    wallets = [Wallet(secrets.token_bytes(32)) for _ in range(count)]
    exchange.deposit([one.address for one in wallets], amount)
    deployment, brokers = open_deployment(exchange.data), [_broker_key(exchange)]
    return [
        asyncio.run(
            approve_brokers(
                deployment, one, SigningKey.generate(), brokers, vault=exchange.bound_vault
            )
        )[0]
        for one in wallets
    ]


def broker_of(exchange: ReferenceExchange) -> Client:
    """Return a client that is not open yet."""
    return Client.local(exchange.data, _broker_key(exchange))


def _broker_key(exchange: ReferenceExchange) -> SigningKey:
    return load_key(exchange.machines[SERVER].data / "web-1" / "broker.key")
