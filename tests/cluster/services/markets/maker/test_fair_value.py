"""The model of a price, the settings that turn it on, and a short run of its benchmark."""

import math
from pathlib import Path
from random import Random

import pytest

from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.maker.prices import STEPS, Prices, chance
from quorumbook.cluster.services.markets.maker_settings import maker_settings
from quorumbook.cluster.services.markets.model import MarketsFileError, Rule
from tests.benchmarks.following import AHEAD, SAME_TIME, simulate
from tests.support.markets import USDC, file_of

SECOND = 10**9
NOW = 10_000 * SECOND
RULE = Rule({}, None, 0, NOW, NOW + 100 * SECOND)
ROW = '[[markets]]\nevent = "A"\nmarket = "A"\nliquidity = 1\ncloses = 2040-01-01T00:00:00Z\n'


def prices_with(size: float, steps: int = STEPS) -> Prices:
    """Return a source that has moved by `size` each second, and stands at level 0."""
    prices = Prices(SECOND, SECOND)
    for back in range(steps, 0, -1):
        prices.add_past(NOW - back * SECOND, back % 2 * size)
    prices.add(NOW, 0, NOW)
    return prices


def test_maker_keeps_its_money_against_a_trader_with_the_same_feed() -> None:
    same, ahead = simulate(SAME_TIME, 10), simulate(AHEAD, 5)
    assert same.expected < 0.02 < ahead.expected
    assert same.quoted > 0.7
    delayed = simulate(AHEAD._replace(taker_delay_ns=1_250_000_000), 5)
    assert delayed.expected < 0.02
    assert delayed.quoted >= ahead.quoted


def test_lead_of_one_standard_deviation_wins_five_times_in_six() -> None:
    assert chance(prices_with(0.001).outlook(RULE, -0.01).score) == pytest.approx(0.84, abs=0.002)


def test_absurd_past_value_does_not_change_the_volatility() -> None:
    prices = prices_with(0.001)
    prices.add_past(NOW - 50 * SECOND, math.log(100))
    assert prices.outlook(RULE, -0.01).score == pytest.approx(1, abs=0.01)


def test_recent_movement_raises_the_volatility() -> None:
    prices, random = Prices(10 * SECOND, SECOND), Random(1)
    for back in range(STEPS + 1):
        prices.add_past(NOW - (back + 1) * 10 * SECOND, back % 2 * 0.001 * math.sqrt(10))
    for second in range(-9, 0):
        prices.add(NOW + second * SECOND, random.gauss(0, 0.01), NOW)
    prices.add(NOW, 0, NOW)
    assert 0 < prices.outlook(RULE, -0.01).score < 0.5


@pytest.mark.parametrize(("size", "steps"), [(0, STEPS), (0.001, 20)])
def test_source_without_enough_movement_gives_no_fair_value(size: float, steps: int) -> None:
    assert "volatility is not known" in prices_with(size, steps).obstacle(NOW)


def test_value_that_stays_the_same_counts_as_old() -> None:
    prices = prices_with(0.001)
    for second in range(1, 30):
        prices.add(NOW + second * SECOND, 0, NOW + second * SECOND)
    assert prices.outlook(RULE, 0).known_ns == NOW + 6 * SECOND


def test_period_that_has_not_started_is_even() -> None:
    later = Rule({}, None, 0, NOW + 60 * SECOND, NOW + 120 * SECOND)
    outlook = prices_with(0.001).outlook(later, None)
    assert (round(chance(outlook.score), 2), outlook.known_ns) == (0.5, later.start_ns)


@pytest.mark.parametrize(
    ("rule", "follows"),
    [
        ('above = 1\nsource = { simulated = "A" }', True),
        ('above = 1\nsource = { json = "https://a.example/{time}", value = "" }', True),
        ('above = 1\nsource = { json = "https://a.example/{date}", value = "" }', False),
        ('above = 1\nsource = { json = "https://a.example/", value = "/a", final = "/b" }', False),
        ('above = -1\nsource = { simulated = "A" }', False),
        ("", False),
    ],
)
def test_only_markets_on_a_price_are_followed_unless_that_is_turned_off(
    rule: str, *, follows: bool
) -> None:
    (event,) = file_of(ROW + rule).events
    assert maker_settings({"follow": True}).follows(event, event.markets[0]) == follows
    assert maker_settings({}).follows(event, event.markets[0]) == follows
    assert not maker_settings({"follow": False}).follows(event, event.markets[0])


@pytest.mark.parametrize(
    "key", ['?key={QUORUMBOOK_FEED_A}"', '", headers = { A = "QUORUMBOOK_FEED_A" }']
)
def test_source_with_a_quota_is_refused_until_the_file_chooses(tmp_path: Path, key: str) -> None:
    text = f'{ROW}above = 1\nsource = {{ json = "https://a.example/{{time}}{key}, value = "" }}\n'
    with pytest.raises(MarketsFileError, match="write follow = true and a `poll`"):
        file_of(text)
    assert file_of(f"{text}[maker]\nfollow = true").follows_prices
    assert not file_of(f"{text}[maker]\nfollow = false").follows_prices

    (path := tmp_path / "running.toml").write_text(text)
    assert not read_markets_file(path, is_in_use=True).follows_prices


def test_settings_are_read_as_people_write_them() -> None:
    text = '[maker]\nfollow = "yes"\nspread = "4 cents"\npoll = "1m"\ndaily_loss = "$500"'
    found = maker_settings(file_of(ROW + text).maker)
    assert (found.spread, found.poll_ns, found.daily_loss) == (400, 60 * SECOND, 500 * USDC)


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("follow = false\nspread = 0.04", "spread: it has no effect with follow = false"),
        ("follow = true\nspread = 4", "spread: '4' is not between 0 and 1"),
        ('follow = true\npoll = "0.5s"', "poll: write whole seconds"),
        ("daily_loss = 0", "daily_loss: write an amount above 0"),
        ("folow = true", "no key 'folow'"),
    ],
)
def test_bad_setting_is_refused_with_its_cause(text: str, reason: str) -> None:
    with pytest.raises(MarketsFileError, match=reason):
        file_of(f"{ROW}[maker]\n{text}")
