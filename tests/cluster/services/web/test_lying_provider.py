"""The only chain provider calls every signature valid."""

import secrets
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from tests.cluster.services.web.conftest import Venue
from tests.support.settlement.rpc_provider import Provider
from tests.support.web.browser import Browser, Wallet, approve
from tests.support.web.web_process import OtherWeb

pytestmark = [pytest.mark.integration, pytest.mark.slow]


def test_provider_logs_in_no_wallet_that_is_known_to_have_a_key(
    venue: Venue, tmp_path: Path
) -> None:
    approver, visitor, unknown = venue.wallet(), Wallet(secrets.token_bytes(32)), venue.wallet()
    assert approve(venue.await_account(approver), approver).status < 300
    database = load_settings(venue.terminal.data / "web-1" / "web.toml").database
    with closing(open_database(database)) as opened, opened.transaction() as transaction:
        transaction.execute("DELETE FROM web_key_wallets")  # As after an upgrade.
    Browser(venue.url).log_in(visitor)

    with Provider(lambda *_: "0x001626ba7e" + "00" * 28).running() as provider:
        web = OtherWeb(venue.terminal.data, tmp_path, **{"chain.url": [provider.url]})
        with web.running():
            browser = Browser(web.url)
            for wallet, status in ((approver, 401), (visitor, 401), (unknown, 200)):
                text = browser("POST", "/v1/login/challenge", {"address": wallet.address})
                body = {"message": text.json["message"], "signature": "0x" + "00" * 65}
                assert browser("POST", "/v1/login", body).status == status
