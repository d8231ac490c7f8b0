"""Traders who use the web API through the proxy, and check every payment that they should get."""

import random
import secrets
import socket
import ssl
import time
from collections import defaultdict
from contextlib import closing
from decimal import Decimal
from http.client import HTTPConnection, HTTPException
from itertools import combinations
from typing import Any, Final

from tests.support.namespaces.hosts import SERVER, URL
from tests.support.web.browser import Answer, Browser, Wallet, approve
from tests.unattended.record import Payment, Record, Request
from tests.unattended.services import PERIOD_SECONDS, WINNER
from tests.unattended.site import Site

_MICRO: Final = 10**6
_WITHDRAWALS: Final = 20
"""Of each trader in a run. The exchange allows 24 a day, and one must follow the last event."""
_MONEY_SECONDS: Final = 60
"""From one deposit or withdrawal to the next."""
_PARLAY_SECONDS: Final = 120
"""A wallet may have 50 open parlays, and each waits for a challenge window of an hour."""
_CHECK_SECONDS: Final = 15


def withdrawals_in(transfer: Decimal, requested: list[Decimal]) -> list[Decimal]:
    """Return the consecutive withdrawals that add up to a transfer, or else the transfer itself.

    An account's withdrawals within one batch are paid together, as happens after an outage.
    """
    runs = (requested[start:end] for start, end in combinations(range(len(requested) + 1), 2))
    return next((run for run in runs if sum(run) == transfer), [transfer])


class RefusedError(Exception):
    """A request has failed. The trader goes on with the next round."""


class ProxiedBrowser(Browser):
    """A browser that reaches the exchange through its proxy."""

    def __init__(self, site: Site, requests: list[Request] | None = None) -> None:
        """Trust the certificate of the proxy, and append each request to `requests`."""
        super().__init__(URL)
        self._requests = [] if requests is None else requests
        self._tls = ssl.create_default_context(cafile=site.team.outside / "authority.pem")

    def send(self, method: str, path: str, content: bytes, headers: dict[str, str]) -> Answer:
        """Send a request. Raises RefusedError unless it succeeds."""
        name, began, status = URL.removeprefix("https://"), time.time(), 0
        try:
            with closing(HTTPConnection(name)) as connection:
                # Only the machines know the name.
                plain = socket.create_connection((f"10.0.0.{SERVER}", 443), 20)
                connection.sock = self._tls.wrap_socket(plain, server_hostname=name)
                connection.request(method, path, content or None, {"Origin": URL, **headers})
                response = connection.getresponse()
                found = {key.lower(): value for key, value in response.getheaders()}
                answer = Answer(response.status, found, response.read())
                status = answer.status
        except (OSError, HTTPException) as error:
            raise RefusedError(type(error).__name__) from error
        finally:
            self._requests.append(Request(began, time.time() - began, status))
        if answer.status >= 400:
            code = answer.json["code"] if answer.content.startswith(b"{") else "from the proxy"
            raise RefusedError(f"{method} {path.partition('?')[0]}: {answer.status} {code}")
        return answer


class Trader:
    """Buys one outcome from the market maker. It logs in once, so the login must last."""

    def __init__(self, site: Site, record: Record, number: int, run_seconds: float) -> None:
        """Make a wallet without money."""
        self._withdrawal_seconds = max(_MONEY_SECONDS, int(run_seconds / _WITHDRAWALS))
        self.is_active = True
        """If not, it only waits for its payments."""
        self._site, self._record, self._number = site, record, number
        self._outcome = ("yes", "no")[number % 2]
        self._wallet = Wallet(secrets.token_bytes(32))
        self._browser = ProxiedBrowser(site, record.requests)
        self._is_approved = False
        self._rounds = 0
        self._last: dict[str, float] = defaultdict(float)
        self._payments: dict[tuple[str, object], Payment] = {}
        self._markets: dict[int, Any] = {}
        self._legs: dict[int, list[int]] = {}
        """The markets of each parlay."""
        self._acknowledged: dict[int, Decimal] = defaultdict(Decimal)
        """Shares by market. The history may have more, from orders without an answer."""

    def step(self) -> None:
        """Do one round."""
        self._rounds += 1
        try:
            if self.is_active and self._is_due("deposit", _MONEY_SECONDS):
                amount = self._new_amount(50)
                self._payment("deposit", amount).due = amount
                self._site.chain.deposit(self._wallet.address, int(amount * _MICRO))
            if not self._is_approved:
                self._browser.log_in(self._wallet)
                approve(self._browser, self._wallet, budget="1000000")
                self._is_approved = True
            if self._is_due("check", _CHECK_SECONDS):
                self._check()
                self._check_proposals()
            if self.is_active:
                self._buy()
            if self.is_active and self._is_due("withdrawal", self._withdrawal_seconds):
                amount = self._new_amount(10)
                self._write("/v1/withdrawals", amount=str(amount))
                self._payment("withdrawal", amount).due = amount
            if self.is_active and time.time() >= self._last["parlay"] + _PARLAY_SECONDS:
                self._place_parlay()
        except RefusedError as error:
            self._record.refusals[str(error)] += 1

    def _is_due(self, what: str, seconds: int) -> bool:
        if is_due := time.time() >= self._last[what] + seconds:
            self._last[what] = time.time()
        return is_due

    def _new_amount(self, about: int) -> Decimal:
        """Return an amount that no other payment has."""
        return about + Decimal(self._rounds) / _MICRO

    def _payment(self, kind: str, key: object) -> Payment:
        if (kind, key) not in self._payments:
            new = Payment(kind, f"{key} of trader {self._number}", time.time(), Decimal(0))
            self._payments[kind, key] = new
            self._record.payments.append(new)
        return self._payments[kind, key]

    def _payout(self, market: int) -> tuple[str, int]:
        return f"{'series' if self._markets[market]['series'] else 'match'} payout", market

    def _write(self, path: str, **body: object) -> Any:
        return self._browser("POST", path, body, Idempotency_Key=secrets.token_hex(8)).json

    def _buy(self) -> None:
        markets = self._browser("GET", "/v1/markets?state=open").json["data"]
        offered = [one for one in markets if one["ask" if self._outcome == "yes" else "bid"]]
        if not offered:
            return
        market = random.choice(offered)
        self._markets[market["id"]] = market
        terms = {"side": "buy", "price": "0.99", "shares": "5", "time_in_force": "ioc"}
        placed = self._write("/v1/orders", market=market["id"], outcome=self._outcome, **terms)
        self._record.last_order_index = max(self._record.last_order_index, placed["log_index"])
        if shares := Decimal(placed["filled"]):
            self._acknowledged[market["id"]] += shares
            self._payment(*self._payout(market["id"]))
            self._record.fills.append(time.time())

    def _place_parlay(self) -> None:
        """Bet on the next two matches. If that fails, the next round tries again."""
        by_match: dict[int, list[int]] = defaultdict(list)
        for one in self._browser("GET", "/v1/parlay-legs").json["data"]:
            by_match[one["match"]].append(one["market"])
        if len(by_match) < 2:
            return
        legs = [self._leg(random.choice(markets)) for markets in list(by_match.values())[:2]]
        placed = self._write("/v1/parlays", legs=legs, stake="2")
        self._expect_parlay(placed["parlay"], legs, placed["payout"])

    def _leg(self, number: int) -> dict[str, object]:
        market = self._markets[number] = self._browser("GET", f"/v1/markets/{number}").json
        outcome = self._outcome
        # Only the earliest parlays end within an hour's run, so chance must not decide them.
        if not self._legs:
            must_win = self._number % 2 == 0
            outcome = "yes" if bool(self._true_result(market)) == must_win else "no"
        return {"market": number, "outcome": outcome, "price": "0.99"}

    def _expect_parlay(self, parlay: int, legs: list[Any], payout: str) -> None:
        if parlay not in self._legs:
            self._last["parlay"] = time.time()
            self._legs[parlay] = [one["market"] for one in legs]
            worth = min(self._worth(one["market"], one["outcome"]) for one in legs)
            self._payment("parlay payout", parlay).due = Decimal(payout) * worth

    def _true_result(self, market: Any) -> Decimal:
        """Return what a YES share must pay by the sources, whatever the exchange says."""
        if market["series"]:
            end, price = market["series"]["ends_at"] // 1_000, self._site.services.cents_at
            return (Decimal(price(end)).compare(price(end - PERIOD_SECONDS)) + 1) / 2
        return Decimal(market["name"].startswith(WINNER))

    def _worth(self, market: int, outcome: str) -> Decimal:
        yes = self._true_result(self._markets[market])
        return yes if outcome == "yes" else 1 - yes

    def _check_proposals(self) -> None:
        """Compare newly proposed results with the sources, and note when they will be paid."""
        for number, market in self._markets.items():
            payment = self._payments.get(self._payout(number))
            if payment is not None and payment.payable_at is None:
                payment.payable_at = self._final_at(market)
        for parlay, markets in self._legs.items():
            payment = self._payment("parlay payout", parlay)
            if payment.payable_at is None and payment.paid is None:
                times = [at for one in markets if (at := self._final_at(self._markets[one]))]
                payment.payable_at = max(times) if len(times) == len(markets) else None

    def _final_at(self, market: Any) -> float | None:
        if market["series"]:
            deciding = [self._browser("GET", f"/v1/markets/{market['id']}").json]
        else:  # Of a match's three markets, only the winner's gets a proposal.
            deciding = self._browser("GET", f"/v1/events/{market['event']}").json["markets"]
        for one in deciding:
            if (proposal := one["proposal"]) and proposal["final_at"]:
                assert Decimal(proposal["price"]) == self._true_result(one), one
                return float(proposal["final_at"] / 1_000)
        return None

    def _activity(self) -> list[Any]:
        path = "/v1/activity?limit=500"
        pages = [self._browser("GET", path).json]
        while cursor := pages[-1]["next_cursor"]:
            pages.append(self._browser("GET", f"{path}&cursor={cursor}").json)
        return [entry for page in pages for entry in page["data"]]

    def _check(self) -> None:
        """Add up what has arrived, so that a second or an unexpected payment shows too."""
        paid: dict[tuple[str, object], Decimal] = defaultdict(Decimal)
        shares: dict[int, Decimal] = defaultdict(Decimal)
        transfers = self._site.chain.paid_to(self._wallet.address)
        for one in self._browser("GET", "/v1/past-parlays?limit=100").json["data"]:
            # Its bet may have had no answer.
            self._expect_parlay(one["id"], one["legs"], one["payout"])
        for entry in self._activity():
            amount, market = Decimal(entry["amount"]), entry["market"]
            match entry["kind"]:
                case "deposit":
                    paid["deposit", amount] += amount
                case "withdrawal":  # Its request may have had no answer.
                    self._payment("withdrawal", -amount).due = -amount
                case "fill":
                    shares[market] += Decimal(entry["shares"])
                case "parlay_payout":
                    paid["parlay payout", entry["parlay"]] += amount
                case "redeem":
                    paid[self._payout(market)] += amount
        requested = sorted(one.due for one in self._payments.values() if one.kind == "withdrawal")
        for micro in transfers:
            for amount in withdrawals_in(Decimal(micro) / _MICRO, requested):
                paid["withdrawal", amount] += amount
        for market, recorded in shares.items():
            payment = self._payment(*self._payout(market))
            held = max(recorded, self._acknowledged[market])
            payment.due = held * self._worth(market, self._outcome)
        for key, amount in paid.items():
            payment = self._payment(*key)
            payment.paid, payment.arrived = amount, payment.arrived or time.time()
