"""The random calls of one walk. They are JSON, so that a client in any language can make them.

The size of an order names the call that has placed or amended it.
"""

from decimal import Decimal
from random import Random

GROUP = 1
_WEIGHTS = {
    "place": 30,
    "take": 4,
    "quote": 8,
    "amend": 6,
    "cancel": 5,
    "cancel_all": 6,
    "trigger": 2,
    "reset": 3,
    "pause": 10,
    "wait": 6,
    "abandon": 3,
}


def size_of(index, leg=0):
    return str(10 + leg + Decimal(index) / 100)


def call_of(size):
    """Return the index and the leg of which `size_of` has made a size."""
    leg, index = divmod(int(Decimal(size) * 100) - 1_000, 100)
    return index, leg


def random_steps(random: Random, titles, delayed_market):
    """Return steps in the markets of `titles`, and in one with a taker delay.

    The driver makes each call without waiting for the earlier ones. `target` is the index of an
    earlier call: `abandon` cancels its caller, `wait` waits for its end, and the others use the
    order in its answer.
    """
    steps, markets = [], list(titles)
    kinds = [one for one in _WEIGHTS if one == "place" or random.random() < 0.75]
    for index in range(random.choice((6, 15, 40, 70))):
        (op,) = random.choices(kinds, [_WEIGHTS[one] for one in kinds])
        placed = [at for at, one in enumerate(steps) if one["op"] == "place"]
        answered = [one["target"] for one in steps if one["op"] == "wait"]
        market = random.choice(markets)
        step = {"op": op}
        if op == "place":
            step |= {"market": market, "price": "0.1", "shares": size_of(index)}
            step |= {"group": GROUP} if random.random() < 0.2 else {}
            step |= {"title": titles[market]} if random.random() < 0.1 else {}
        elif op == "take":
            step = {"op": "place", "market": delayed_market, "price": "0.5"}
            step |= {"shares": size_of(index)}
        elif op == "quote":
            legs = range(random.randint(1, 4))
            step["orders"] = [
                {"market": random.choice(markets), "price": "0.1", "shares": size_of(index, leg)}
                for leg in legs
            ]
        elif op in {"amend", "cancel"} and answered:
            step |= {"target": random.choice(answered), "shares": size_of(index)}
        elif op in {"wait", "amend", "cancel"} and placed:
            step = {"op": "wait", "target": random.choice(placed)}
        elif op == "abandon" and steps:
            step["target"] = random.randrange(max(0, index - 5), index)
        elif op == "cancel_all":
            step["market"] = random.choice((None, market, market, delayed_market))
        elif op in {"trigger", "reset"}:
            step["group"] = GROUP
        else:
            step = {"op": "pause", "ms": random.choice((0, 1, 5, 30, 200))}
        steps.append(step)
    return steps
