"""A relayer chooses neither what a user signs, nor what the user is told about a transfer."""

from pathlib import Path

import msgspec
import pytest
from msgspec.structs import replace

from quorumbook.cluster.runtime.chain.relaying import (
    EXPIRED,
    Obstacle,
    Progress,
    Terms,
    usdc_interface,
)
from quorumbook.cluster.runtime.chain.steps import run
from quorumbook.cluster.runtime.chain.wallet import send
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.cluster.services.settlement.claimer.relayer import _read_token
from quorumbook.contracts import deploy
from tests.cluster.services.web.conftest import Venue
from tests.support.settlement.rpc_provider import CannedResponse, Provider
from tests.support.web.browser import Browser
from tests.support.web.web_process import OtherWeb, at

pytestmark = pytest.mark.slow
TRANSFER = {"amount": "50", "to": "0x" + "77" * 20}


class LyingRelayer(Provider):
    """Answers with whatever a test has set."""

    def __init__(self, terms: Terms) -> None:
        super().__init__(lambda *_: None)
        self.terms, self.progress = terms, Progress("waiting")

    def respond(self, content: bytes) -> CannedResponse:
        return CannedResponse(
            msgspec.json.encode(self.progress if b"signature" in content else self.terms)
        )


def test_false_terms_and_outcomes_do_not_reach_the_user(venue: Venue, tmp_path: Path) -> None:
    vault, wallet, user = bound_vault(venue.terminal.data), venue.wallet(), Browser(venue.url)
    assert vault is not None
    user.log_in(wallet)
    with deploy.connect(vault.url) as web3:
        mint = usdc_interface().call("mint", wallet.address, 10**8)
        send(web3, deploy.payer(web3, None), deploy.address(vault.usdc), [mint])
        token = run(_read_token(bytes.fromhex(vault.usdc[2:]), vault.chain_id), web3)
        now = web3.eth.get_block("latest")["timestamp"]
    assert token is not None
    true = Terms(token, bytes.fromhex(vault.vault[2:]), now, 1, None)
    with (relayer := LyingRelayer(true)).running():
        chain = {"url": vault.url, "relayer": relayer.url.split("/")[2], "is_development": True}
        web = OtherWeb(
            venue.terminal.data, tmp_path, **{f"chain.{key}": one for key, one in chain.items()}
        )
        with web.running():
            user = at(web.url, user)
            prepared = user("POST", "/v1/relays/prepare", TRANSFER).json
            for lie in (
                replace(true, token=replace(token, chain_id=1)),
                replace(true, token=replace(token, address=b"t" * 20)),
                replace(true, token=replace(token, name="Another coin")),
                replace(true, time=now + 86_400),
            ):
                relayer.terms = lie
                assert (
                    user("POST", "/v1/relays/prepare", TRANSFER).json["code"]
                    == "relayer_unavailable"
                )

            relayer.terms = true
            prepared["signature"] = wallet.sign_typed_data(prepared.pop("typed_data"))
            for progress, state in (
                (Progress("failed", EXPIRED), "waiting"),
                (Progress("failed", Obstacle("signature_invalid", "sign again")), "waiting"),
                (Progress("done", transaction="no hash"), "sent"),
            ):
                relayer.progress = progress
                answer = user("POST", "/v1/relays", prepared).json
                assert (answer["state"], answer["transaction"]) == (state, None)
