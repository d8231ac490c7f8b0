"""Which values of a document are final and of the right time, and what of an address is public."""

import json

import pytest

from quorumbook.cluster.services.markets.resolvers.json_fields import read_document, read_value
from quorumbook.cluster.services.markets.resolvers.reading import (
    BrokenSourceError,
    NoAccessError,
    NotYetError,
    SourceFailedError,
)
from quorumbook.cluster.services.markets.secret_addresses import comparable, public, without_keys
from quorumbook.cluster.services.markets.source import JsonAddress, parse_source

AT = 1_798_812_000
DAY = "https://a.example/{date}"


def value_of(document: object, **keys: object) -> int:
    source = parse_source({"json": "https://a.example/{seconds}", "value": "/p", **keys})
    assert isinstance(source, JsonAddress)
    return int(read_value(read_document(json.dumps(document).encode()), source, AT * 10**9)[0])


@pytest.mark.parametrize("word", ["FINISHED", "FT", "closed", "Match Finished", "STATUS_FINAL"])
def test_usual_word_means_final(word: str) -> None:
    assert value_of({"p": 1, "s": word}, final="/s") == 1


@pytest.mark.parametrize("word", ["IN_PLAY", "HT", "POSTPONED", "Cancelled", "false", None])
def test_usual_word_means_not_final(word: str | None) -> None:
    with pytest.raises(NotYetError):
        value_of({"p": 1, "s": word}, final="/s")


def test_unknown_status_counts_only_if_the_file_names_it() -> None:
    with pytest.raises(NoAccessError, match=r"has 'Beendet' at /s.*final_when"):
        value_of({"p": 1, "s": "Beendet"}, final="/s")
    assert value_of({"p": 1, "s": "Beendet"}, final="/s", final_when="beendet") == 1
    assert value_of({"p": 1, "s": 100}, final="/s", final_when=[100, 110]) == 1
    with pytest.raises(NotYetError):
        value_of({"p": 1, "s": "FT"}, final="/s", final_when=["AET"])


@pytest.mark.parametrize(
    ("document", "keys"),
    [
        ({"p": 1, "time": AT}, {}),
        ({"p": 1, "updated_at": AT + 900}, {}),
        ({"p": 1, "date": "2027-01-01", "updated_at": AT + 900}, {}),
        ({"p": 1, "t": AT * 1_000 - 1}, {}),
        ({"p": 1, "datetime": "2027-01-01T15:00:00+01:00"}, {}),
        ([[(AT - 3_600) * 1_000, "1", AT * 1_000 - 1]], {"value": "/0/1"}),
        ({"timestamp": AT + 900, "data": {"p": 1}}, {"value": "/data/p"}),
        ({"date": "2027-01-01", "rates": {"p": 1}}, {"json": DAY, "value": "/rates/p"}),
        ({"p": 1, "time": AT - 14 * 3_600}, {"json": DAY}),
        ({"p": 1, "time": AT - 3_600}, {"tolerance": "1h"}),
        ({"p": 1, "time": AT - 3_600}, {"time": False}),
        ({"p": 1, "time": AT + 900, "when": AT}, {"time": "/when"}),
    ],
)
def test_value_of_the_time_asked_for_counts(document: object, keys: dict[str, object]) -> None:
    assert value_of(document, **keys) == 1


@pytest.mark.parametrize(
    ("document", "keys"),
    [
        ({"p": 1, "time": AT - 60}, {}),
        ({"p": 1, "date": "2027-01-01", "timestamp": AT - 5 * 3_600}, {}),
        ({"p": 1, "updated_at": AT - 5 * 3_600}, {}),
        ({"data": {"p": 1}, "lastUpdated": "2027-01-01T09:00:00Z"}, {"value": "/data/p"}),
        ({"p": 1, "openTime": (AT + 60) * 1_000}, {}),
        ([[(AT - 7_200) * 1_000, "1"]], {"value": "/0/1"}),
        ({"c": [1], "t": [AT - 3_600]}, {"value": "/c/0", "time": "/t/0"}),
        ({"c": [1], "t": [AT - 3_600]}, {"value": "/c/0"}),
        ({"date": "2026-12-31", "rates": {"p": 1}}, {"json": DAY, "value": "/rates/p"}),
    ],
)
def test_value_of_another_time_does_not_count(document: object, keys: dict[str, object]) -> None:
    with pytest.raises(SourceFailedError, match="answers with a value of"):
        value_of(document, **keys)


@pytest.mark.parametrize("document", [{"round1": 1}, {"error": "later"}, {"round2": None}])
def test_field_that_may_still_come_does_not_mean_a_broken_source(document: object) -> None:
    with pytest.raises(SourceFailedError) as failure:
        value_of(document, value="/round2")
    assert not isinstance(failure.value, BrokenSourceError)


@pytest.mark.parametrize(
    "rest",
    [
        "/api/v3/klines?symbol=BTCUSDT&startTime={milliseconds}&limit=1",
        "/matches/manchester-united-v-liverpool-2030",
        "/v1/historicalPriceSeries/1798812000000000",
        "/tokens/0x6ce185860a4963106506C203335A2910413708e9",
        "/price?token=BTC&quote_token=usdc",
        "/price?token=0x6ce185860a4963106506C203335A2910413708e9",
    ],
)
def test_address_without_a_secret_stays_as_it_is(rest: str) -> None:
    assert public(f"https://a.example{rest}") == f"https://a.example{rest}"


def test_hidden_id_of_a_match_still_tells_two_sources_apart() -> None:
    first, second = (f"https://a.example/{one}fd3a9c1-77b2-4e0a-9f3c-0a1b2c3d4e5f" for one in "01")
    assert public(first) == public(second) == "https://a.example/***"
    assert comparable(second) != comparable(first) == comparable(comparable(first))


@pytest.mark.parametrize(
    "url",
    [
        "https://a.example/weather?q=New York&appid=s3cr3t",
        "https://a.example/Rio de Janeiro/today?key=s3cr3t",
        "https://a.example/New York/s3cr3t9f3c0a1b2c3d4e5f",
        "HTTPS://a.example/weather?appid=s3cr3t",
        'https://a.example/rows?where=city = "New York"&key=s3cr3t',
        "https://a.example/rows?q=a b c d e f g h i j k&$$app_token=s3cr3t",
    ],
)
def test_secret_is_hidden_behind_a_space_and_with_capitals(url: str) -> None:
    source = JsonAddress(url, "/p", "/is3Final9f3c0a1b2c3d")
    assert "s3cr3t" not in public(url) + source.identity + source.link
    assert comparable(f'"/p" of {url} once "{source.final}" is true') == source.identity


@pytest.mark.parametrize("query", ["token=s3cr3t", "token=mysecret", "api_token=BTC", "key=BTC"])
def test_only_a_ticker_or_a_contract_is_a_public_token(query: str) -> None:
    assert public(f"https://a.example/?{query}").endswith("=***")


def test_another_ticker_is_another_source() -> None:
    first, second = (JsonAddress(f"{DAY}?token={one}", "/p") for one in ("BTC", "ETH"))
    assert first.identity != second.identity
    assert comparable(first.identity) == first.identity


def test_password_of_a_second_address_in_a_text_is_removed() -> None:
    text = "https://a.example/p or https://me:s3cr3t@b.example/p"
    assert without_keys(text) == text.replace("me:s3cr3t@", "")
