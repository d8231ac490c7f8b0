"""Writes the answers' types of the Python client, when it is run as a module.

They come from the OpenAPI document. That writes amounts as texts and times as integers, so the
names of the fields decide which become decimals and times.
"""

import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, Final

from quorumbook.cluster.services.web.api.openapi import make_document
from quorumbook.cluster.services.web.app import OPERATIONS

Schema = Mapping[str, Any]
FOLDER: Final = Path(__file__).resolve().parents[3] / "client" / "web" / "answers"
_PACKAGE: Final = "quorumbook.client.web.answers"
_WANTED: Final = {
    "markets": ("Status", "EventView", "Score"),
    "prices": ("Book", "BookUpdate", "PastBook", "Trade", "Candles", "MarketDay"),
    "orders": ("Placed", "CancelledAll", "OpenOrder", "RecordedOrder", "OwnFill"),
    "makers": (
        "OrderGroup",
        "QueuePosition",
        "Exchanged",
        "RewardTerms",
        "OwnRewards",
        "MarketReward",
    ),
    "parlays": ("LegsOnOffer", "Parlay", "ParlayPreview", "ParlayTrade"),
    "account": ("Approval", "Activity", "AccountSnapshot", "AccountUpdate", "Portfolio", "Profit"),
}
"""By module. Each also gets the classes that these use, unless an earlier module has them."""
_AMOUNTS: Final = frozenset(
    """amount ask ask_shares average_price bid bid_shares budget cash cash_out change_24h
    claimed_from cost deposited fee filled high last_price least_shares locked low max_order
    max_payout min_price min_stake no no_locked no_max_payout no_price open_interest paid payout
    positions_value price profit remaining reserved rested result returned shares shares_without_bid
    spent stake tick total value volume withdrawing without_bid yes yes_locked yes_max_payout
    ahead daily earned least_deposit max_spread min_shares pool referral refund
    yes_price agents_profit agents_value parlays_value realized to_win number
    final_value""".split()  # noqa: SIM905 - shorter
)
_TEXTS: Final = frozenset(
    """address away before category client_order_id clock currency description event_name
    funding_url hash home id interval kind label last_side liquidity log_name name order_id
    parlay_state period picture play_currency previous price_to_beat reason rpc rules rules_hash
    day referral_link secret_hashes
    shape sides slug source source_url state status successor text usdc winner withdrawal
    client_package season external_id sha256""".split()  # noqa: SIM905 - shorter
)
"""A new field must be added here or above, so that no amount stays a text by mistake."""
_SUMMARY_MAX: Final = 90
_TIMES: Final = ("time", "at", "late_since", "waits_until")
_ROWS: Final = {
    ("string", "string"): "Level",
    ("integer", "string"): "ProfitPoint",
    ("enum", "string", "string"): "LevelChange",
    ("integer", *5 * ["string"]): "TradedCandle",
}
"""Lists in which each place has its own meaning, by the types of their places."""
_PLAIN: Final = {"integer": "int", "number": "float", "boolean": "bool", "null": "None"}
_OF_OTHERS: Final = (
    {"dataclasses": ["dataclass"], "decimal": ["Decimal"]},
    {"quorumbook.client.web.values": ["Time", *_ROWS.values()]},
)
_HEAD: Final = """\
# Generated from the OpenAPI document. Do not edit.
# Change the web API, and run `python -m quorumbook.cluster.services.web.python_types`.
"""
_ABOUT: Final = "The answers of the web API. A list of them makes a table in `pandas.DataFrame`."
_LINE_MAX: Final = 100


class _Writer:
    """Writes each class after those that it uses."""

    def __init__(self, schemas: Mapping[str, Schema]) -> None:
        self._schemas = schemas
        self.classes: dict[str, str] = {}

    def named(self, name: str) -> str:
        schema = self._schemas[name]
        if "properties" not in schema:
            return self._type(name, schema)
        return self._class(name.removesuffix("View"), schema)

    def _class(self, name: str, schema: Schema) -> str:
        if name not in self.classes:
            text = " ".join(schema["description"].partition("\n\n")[0].split())
            if len(text) > _SUMMARY_MAX:
                text = text.partition(". ")[0] + "."
            doc = f'    """{text}"""'
            head = f"@dataclass(frozen=True, slots=True, kw_only=True)\nclass {name}:\n{doc}\n\n"
            self.classes[name] = head + "".join(self._fields(schema))
        return name

    def _fields(self, schema: Schema) -> Iterator[str]:
        for name, one in schema["properties"].items():
            if name in {"type", "channel"}:  # The class says as much.
                continue
            is_amount = (schema.get("title"), name) == ("RewardDay", "liquidity")
            kind, default = self._type("amount" if is_amount else name, one), one.get("default")
            if name in schema.get("required", ()):
                yield f"    {name}: {kind}\n"
            elif kind in {"bool", "int", "str"} and default is not None:
                written = f'"{default}"' if kind == "str" else default
                yield f"    {name}: {kind} = {written}\n"
            else:
                yield f"    {name}: {kind.removesuffix(' | None')} | None = None\n"

    def _type(self, field: str, schema: Schema) -> str:
        if "$ref" in schema:
            return self.named(schema["$ref"].rpartition("/")[2])
        if choices := schema.get("anyOf") or schema.get("oneOf"):
            if field == "events":
                return self._class("AccountEvent", self._merged(choices))
            return " | ".join(self._type(field, one) for one in choices)
        if "prefixItems" in schema:
            return _ROWS[tuple(place.get("type", "enum") for place in schema["prefixItems"])]
        if schema.get("type") == "array":
            return f"list[{self._type(field, schema['items'])}]"
        if "additionalProperties" in schema:
            return f"dict[str, {self._type(field, schema['additionalProperties'])}]"
        return _simple(field, schema)

    def _merged(self, choices: list[Schema]) -> Schema:
        """Return one class for all kinds of events, so that they fit into one table."""
        kinds = [self._schemas[one["$ref"].rpartition("/")[2]] for one in choices]
        return {
            "description": "An event of the account. Its `kind` decides which fields it has.",
            "properties": {name: one for kind in kinds for name, one in kind["properties"].items()},
            "required": set.intersection(*(set(one["required"]) for one in kinds)),
        }


def _simple(field: str, schema: Schema) -> str:
    if "enum" in schema:  # As a text, a choice that a newer exchange adds is no error.
        return "str"
    if schema["type"] == "integer" and (field in _TIMES or field.endswith("_at")):
        return "Time"
    if schema["type"] != "string":
        return _PLAIN[schema["type"]]
    if field not in _AMOUNTS | _TEXTS:
        raise ValueError(f"add the field {field!r} to the amounts or the texts in {__file__}")
    return "Decimal" if field in _AMOUNTS else "str"


def _imports(modules: Mapping[str, list[str]], code: str) -> str:
    """Return the lines that import those names which some code uses."""
    without_docstrings = " ".join(code.split('"""')[::2])
    used, lines = set(re.findall(r"\w+", without_docstrings)), ""
    for module, names in sorted(modules.items()):
        if own := sorted(used.intersection(names), key=str.lower):
            line = f"from {module} import {', '.join(own)}"
            listed = "".join(f"    {one},\n" for one in own)
            lines += (
                f"{line}\n" if len(line) <= _LINE_MAX else f"from {module} import (\n{listed})\n"
            )
    return lines


def sources() -> dict[Path, str]:
    """Return the text of each file of the package."""
    writer = _Writer(make_document(OPERATIONS, "0")["components"]["schemas"])
    (standard, values), files = _OF_OTHERS, {}
    homes: dict[str, list[str]] = {}
    for module, wanted in _WANTED.items():
        earlier = len(writer.classes)
        for name in wanted:
            writer.named(name)
        own = list(writer.classes)[earlier:]
        code = "\n\n".join(writer.classes[one] for one in own)
        imports = "\n".join(
            filter(None, (_imports(one, code) for one in (standard, homes | values)))
        )
        about = f'"""What the web API says about {module.replace("account", "an account")}."""'
        files[FOLDER / f"{module}.py"] = f"{_HEAD}{about}\n\n{imports}\n\n{code}"
        homes[f"{_PACKAGE}.{module}"] = own
    names = "".join(f'    "{one}",\n' for one in sorted(writer.classes))
    whole = f'{_HEAD}"""{_ABOUT}"""\n\n{_imports(homes, names)}\n__all__ = [\n{names}]\n'
    return files | {FOLDER / "__init__.py": whole}


if __name__ == "__main__":
    for file, text in sources().items():
        file.write_text(text, "utf-8")
