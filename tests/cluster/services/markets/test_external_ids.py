"""The columns `external_id` and `event_external_id` of a markets file."""

import asyncio

import pytest

from quorumbook.cluster.runtime.catalogue.external_ids import confirmed_ids, external_id_in
from quorumbook.cluster.runtime.catalogue.tables import Kind, entries_of, write_entry
from quorumbook.cluster.services.markets.accepted import (
    keep_copy,
    read_file_in_use,
    with_removed_rows,
)
from quorumbook.cluster.services.markets.directory import Directory
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.importing import plan_import, run_import
from quorumbook.cluster.services.markets.life.results import plan_void
from quorumbook.cluster.services.markets.life.signing import sign
from quorumbook.cluster.services.markets.model import ExternalIdError, MarketsFileError
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.markets.life.world import HOUR, Setup, opened

HEAD = "event,market,external_id,event_external_id,closes\n"
JUNE, JULY = "2031-06-01 00:00 UTC", "2031-07-01 00:00 UTC"


@pytest.fixture
def read(tmp_path):
    def read(text, **options):
        (file := tmp_path / "markets.csv").write_text(text)
        return read_markets_file(file, **options)

    return read


def ids_in(file):
    return [(one.external_id, [row.external_id for row in one.markets]) for one in file.events]


async def imported(world, file, before=None, person="olga"):
    """Return how many markets were new, and the notes."""
    client = await world.client(person)
    planned = await plan_import(client, file, world.catalogue, before)
    count = len(planned.new)
    await run_import(client, planned, world.catalogue, str)
    return count, " ".join(planned.notes)


def test_single_market_shares_its_id_and_merged_cells_repeat_only_the_events(read):
    rows = "Rain,Rain,null,,\nCup,Owls,o,cup-1,\n,Foxes,,,\nCup,Owls,o2,cup-2,\n"

    file = read(HEAD.replace("external_id", "External ID", 1) + rows)

    assert ids_in(file) == [("null", ["null"]), ("cup-1", ["o", ""]), ("cup-2", ["o2"])]


@pytest.mark.parametrize(
    ("rows", "reason"),
    [
        ("A,A,two words,,\n", "line 2, column external_id: an external ID has up to 128"),
        ("A,A,x,,\nB,B,x,,\n", "line 2 gives this ID to another event"),
        ("A,A,x,,\nA,B,x,,\n", "line 2 gives this ID to another market"),
        ("A,A,,x,\nB,B,,x,\n", "line 2 gives this ID to another event"),
        ("A,A,,x,\nA,B,,,\n", "line 2 gives this title an ID"),
        ("A,A,x,,\nA,A,y,,\n", "give each row an `event_external_id`"),
    ],
)
def test_unclear_ids_are_refused(read, rows, reason):
    with pytest.raises(MarketsFileError, match=reason):
        read(HEAD + rows)


def test_file_in_use_stays_readable_whatever_such_a_column_had(read):
    text = "event,market,external_id,internal_id\nA,A,two words,1\nB,B,x,2\nC,C,x,3\n"

    assert len(read(text, is_in_use=True).events) == 3
    assert len(read(HEAD + "A,A,,x,\nA,B,,,\n", is_in_use=True).events) == 1
    assert ids_in(read(HEAD + "A,A,N/A,-,\n")) == [("", [""])]


@pytest.mark.integration
def test_weekly_game_is_listed_once_for_each_id_and_the_maker_tells_them_apart(read, tmp_path):
    first = f"Derby,Derby,w1,w1,{JUNE}\n"
    second = f"Derby,Derby,w2,w2,{JULY}\n"

    async def run():
        async with opened(Setup("cup")) as world:
            queries = (await world.client("olga")).queries
            for rows, new in ((first, 1), (first + second, 1), (first + second, 0), (second, 0)):
                count, notes = await imported(world, read(HEAD + rows))
                assert (count, "one more" in notes) == (new, bool(new) and rows != first)
            markets = [one.number for one in await queries.markets() if one.name == "Derby"]
            keys = [("market", number) for number in markets]
            with world.catalogue.writing() as transaction:
                entries = entries_of(transaction, keys)
            claimed = {key: external_id_in(entry) for key, entry in entries.items()}
            assert claimed == dict(zip(keys, ("w1", "w2"), strict=True))
            assert await confirmed_ids(queries, dict.fromkeys(keys, "w2")) == {keys[1]: "w2"}
            keep_copy(tmp_path, tmp_path / "markets.csv", (HEAD + first + second).encode(), [])
            kept = read_file_in_use(tmp_path, next(tmp_path.glob("*/markets.csv")))
            assert len(with_removed_rows(tmp_path, kept).events) == 2
            directory = Directory(read(HEAD + second))
            await directory.refresh(queries)
            assert [*directory.listed] == markets[1:]
            for rows in ("Other,Other,w1,,\n", "Derby,Derby,w3,w1,\n", "Derby,Other,w1,w1,\n"):
                with pytest.raises(ExternalIdError):
                    await imported(world, read(HEAD + rows))

    asyncio.run(run())


@pytest.mark.integration
def test_ids_that_a_file_gets_later_list_nothing_twice(read):
    rows = "Derby,Derby,{},,{}\nPair,A,{},,never\nPair,B,,,never\n"

    async def run():
        async with opened(Setup("cup")) as world:
            office = await world.office("olga")
            await imported(world, read(HEAD + rows.format("", JUNE, "")))
            later = read(HEAD + rows.format("w1", JUNE, "a"))

            new, notes = await imported(world, later)

            assert (new, notes.count("cannot get one later")) == (0, 3)
            directory = Directory(later)
            await directory.refresh(office.queries)
            assert len(directory.listed) == 3
            derby = await office.queries.event_by_key("derby")
            await sign(office, await plan_void(office, derby.number, "Rain."))
            world.pass_time(2 * HOUR)
            assert (await imported(world, read(HEAD + rows.format("w1", JUNE, ""))))[0] == 0
            with pytest.raises(ExternalIdError, match="lacks this market"):
                await imported(world, read(HEAD + "Pair,A,,p2,never\nPair,C,,p2,never\n"))

    asyncio.run(run())


@pytest.mark.integration
def test_late_ids_keep_the_maker_in_an_event_that_has_one_or_was_made_by_hand(read):
    async def run():
        async with opened(Setup("cup")) as world:
            client = await world.client("olga")
            event = (await client.admin.create_event("By hand", exclusive=False)).result
            await client.admin.create_market(event, "By hand")
            await imported(world, read(HEAD + "Derby,Derby,,w1,never\n"))
            later = read(HEAD + "Derby,Derby,m1,w1,never\nBy hand,By hand,h,,never\n")

            new, notes = await imported(world, later)

            assert (new, notes.count("cannot get one later")) == (0, 3)
            directory = Directory(later)
            await directory.refresh(client.queries)
            assert len(directory.listed) == 2

    asyncio.run(run())


@pytest.mark.integration
def test_second_row_under_a_single_one_is_refused_with_advice_on_the_id_of_its_event(read):
    async def run():
        async with opened(Setup("cup")) as world:
            await imported(world, read(HEAD + "E,A,a,,never\n"))
            with pytest.raises(ExternalIdError, match="as its `event_external_id`"):
                await imported(world, read(HEAD + "E,A,a,,never\nE,B,b,,never\n"))
            both = read(HEAD + "E,A,a,a,never\nE,B,b,a,never\n")
            assert (await imported(world, both))[0] == 1

    asyncio.run(run())


@pytest.mark.integration
def test_id_that_is_changed_or_lost_does_not_list_its_question_again(read):
    async def run():
        async with opened(Setup("cup")) as world:
            first = read(f"{HEAD}Q,Q,007,,{JUNE}\n")
            await imported(world, first, person="sam")
            for other in ("7", ""):
                with pytest.raises(ExternalIdError, match="listed with the ID 007"):
                    await imported(world, read(f"{HEAD}Q,Q,{other},,{JUNE}\n"), person="sam")
            await imported(world, first)
            office = await world.office("olga")
            await sign(
                office, await plan_void(office, (await office.queries.events())[-1].number, "x")
            )
            world.pass_time(2 * HOUR)
            with pytest.raises(ExternalIdError, match="listed with the ID 007"):
                await imported(world, read(f"{HEAD}Q,Q,7,,{JUNE}\n"), first)

    asyncio.run(run())


@pytest.mark.integration
def test_late_id_switches_off_no_guard_against_a_corrected_title_or_price(read):
    head = "event,market,external_id,closes,liquidity,price\n"

    async def run():
        async with opened(Setup("cup")) as world:
            rows = "Old,Old,,never,,\nWill it resing?,A,,never,,\nE,A,,never,,\nE,B,,never,,\n"
            await imported(world, read(head + rows + "P,P,,never,10,40%\n"))
            queries = (await world.client("olga")).queries
            markets = await queries.markets()
            subjects = (await world.office("olga")).subjects(await queries.events(), markets)
            old, _, _, second, priced = markets[-5:]
            with world.catalogue.writing() as transaction:
                write_entry(transaction, Kind.EVENT, old.event, {"title": "New"}, subjects)
                write_entry(transaction, Kind.MARKET, old.number, {"title": "New"}, subjects)
                write_entry(transaction, Kind.MARKET, second.number, {"title": "Bee"}, subjects)
            for row in ("New,New,n", "Will it resign?,A,w", "E,A,a,never,,\nE,Bee,b"):
                with pytest.raises(MarketsFileError, match="_was"):
                    await imported(world, read(f"{head}{row},never,,\n"))
            for name, intent in (("bob", Intent.BUY_NO), ("alice", Intent.BUY_YES)):
                await (await world.client(name)).orders.place(priced.number, intent, 5_000, 1_000)
            before, after = (read(f"{head}P,P,p,never,10,{price}%\n") for price in (40, 70))
            with pytest.raises(MarketsFileError, match="would give money away"):
                await imported(world, after, before)

    asyncio.run(run())
