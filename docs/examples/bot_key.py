"""Give a bot a key with a daily budget, for 30 days, by one signature of the account's wallet.

Writes bot.key, and owner.key, which has no budget and can revoke the bot's key.
"""

import argparse
import asyncio
from pathlib import Path

from nacl.signing import SigningKey

from quorumbook import Budget, Client, KeyRegistry, Wallet, load_key, usdc

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("nodes", nargs="+", metavar="HOST:PORT")
parser.add_argument("--wallet", required=True, help="File with the wallet's private key.")
parser.add_argument("--spend", required=True, type=usdc, help="USDC a day.")
parser.add_argument("--vault", nargs=2, default=["0", "00" * 20], metavar=("CHAIN_ID", "ADDRESS"))
parser.add_argument("--tls", help="The file authorities.pem.")


def key_in(name: str) -> SigningKey:
    """Return the key in a file, after creating it if there is none. So a second run renews it."""
    file = Path(name)
    if not file.exists():
        file.touch(mode=0o600)
        file.write_text(bytes(SigningKey.generate()).hex())
    return load_key(file)


async def main(options: argparse.Namespace) -> None:
    """Register the owner's key with the wallet, and give the bot its budget with that key."""
    nodes = [(host, int(port)) for host, port in (one.rsplit(":", 1) for one in options.nodes)]
    vault = int(options.vault[0]), bytes.fromhex(options.vault[1].removeprefix("0x"))
    wallet = Wallet.load(options.wallet)
    owner, bot = key_in("owner.key"), key_in("bot.key")

    registry = KeyRegistry(nodes, tls=options.tls)
    request = await registry.prepare(wallet.address, bytes(owner.verify_key), days=30, vault=vault)
    await registry.register(request, wallet.sign(request))

    async with Client(nodes, owner, tls=options.tls) as client:
        await client.accounts.set_agent(bytes(bot.verify_key), Budget(spend=options.spend))
        print("bot.key trades for account", client.session.account)


asyncio.run(main(parser.parse_args()))
