"""Positions are private until their owner makes them public."""

from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.runtime.catalogue.public_accounts import is_public, set_public
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.backups.web_tables import copy_tables, load_tables
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_polymarket_api import HOLDER, Program, tokens
from tests.support.web.browser import Browser, approve
from tests.support.web.web_process import new_program

pytestmark = pytest.mark.integration
PUBLIC = ("positions", "v2/positions", "value", "v2/value")
YES, NO = ({"public_positions": one} for one in (True, False))


def test_only_positions_become_public_and_only_while_the_owner_wants(venue: Venue) -> None:
    alice, bob, owner, stranger = Program(venue), Program(venue), *map(Browser, 2 * [venue.url])
    yes, no = tokens(alice, venue.open_market("Public"))
    alice.place(yes, 40, 5)
    bob.place(no, 60, 5)
    owner.log_in(alice.wallet)
    of_bob = {f"POLY_{one}": bob.credentials[two] for one, two in HOLDER}

    def statuses(*paths: str, user: Program = alice, **headers: str) -> set[int]:
        targets = (f"/polymarket/data-api/{one}?user={user.wallet.address}" for one in paths)
        return {stranger.send("GET", one, b"", headers).status for one in targets}

    assert owner("GET", "/v1/privacy").json == NO
    assert (statuses(*PUBLIC), statuses(*PUBLIC, user=alice, **of_bob)) == ({401}, {403})
    assert owner("PUT", "/v1/privacy", YES).json == owner("GET", "/v1/privacy").json == YES
    assert statuses(*PUBLIC) == statuses(*PUBLIC, user=alice, **of_bob) == {200}
    path = f"/polymarket/data-api/positions?user={alice.wallet.address.lower()}"
    (shown,) = stranger("GET", path).json
    assert (shown["asset"], shown["size"], shown["avgPrice"]) == (yes, 5, 0.4)
    assert statuses("activity", "v2/activity", "trades") == statuses(*PUBLIC, user=bob) == {401}
    owner("PUT", "/v1/privacy", NO)
    assert statuses(*PUBLIC) == {401}
    assert "Your account" in stranger("GET", path).json["error"]


def test_only_a_key_that_trades_for_the_whole_account_may_choose(venue: Venue) -> None:
    wallet, owner = venue.wallet(), Browser(venue.url)
    owner.log_in(wallet)
    slot = approve(owner, wallet, slot="new", budget="10").json["slot"]
    keys = [new_program(owner, **one) for one in ({"scopes": ["read"]}, {"slot": slot}, {})]
    assert [one("PUT", "/v1/privacy", YES).status for one in keys] == [403, 403, 200]


def test_backup_restores_a_choice_but_does_not_undo_a_later_one(tmp_path: Path) -> None:
    stays, leaves = bytes(20), bytes(range(20))
    with (
        closing(open_database(tmp_path / "live.db")) as live,
        closing(open_database(tmp_path / "new.db")) as new,
    ):
        Store(live).migrate()
        with live.transaction() as transaction:
            set_public(stays, transaction, public=True)
            set_public(leaves, transaction, public=True)
        copy_tables(live, tmp_path / "copy.db")
        with live.transaction() as transaction:
            set_public(leaves, transaction, public=False)
        for database, wanted in ((live, [True, False]), (new, [True, True])):
            load_tables(tmp_path / "copy.db", database)
            with database.transaction(read_only=True) as transaction:
                assert [is_public(one, transaction) for one in (stays, leaves)] == wanted
