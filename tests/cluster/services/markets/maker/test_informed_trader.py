"""An informed trader meets each shipped file and each example of the manual."""

import pytest

from tests.benchmarks.informed_trader import Example, examples, simulate

pytestmark = pytest.mark.integration


@pytest.mark.parametrize("example", [*examples()], ids=lambda example: example.name)
def test_maker_keeps_its_bound_and_gives_little_away_where_it_can_read_the_price(
    example: Example,
) -> None:
    losses = simulate(example, seconds=45)

    assert losses
    for part, liquidity, loss in losses:
        is_on_a_price = part != "rows" and "[[series]]" in example.text
        assert liquidity > 0, part
        assert loss <= liquidity * (0.05 if is_on_a_price else 1), part
        assert part != "rows" or loss > liquidity / 5, "the trader takes what it can"
