"""Formats replies and events as the text of a transcript."""

from collections.abc import Mapping

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.commands import QUOTE_LEGS
from quorumbook.node.domain.terms import (
    CloseReason,
    Liquidity,
    MatchKind,
    OrderGroupState,
    WithdrawalState,
)
from tests.support.engine.venue_driver import Applied, Reply
from tests.support.reference_model.records import Fact, Fill
from tests.support.scenarios.amounts import price, seconds, shares, usdc

VERBS = {
    MatchKind.TRANSFER: "filled {} from {}",
    MatchKind.MINT: "minted {} with {}",
    MatchKind.MERGE: "merged {} with {}",
}


class OutcomeText:
    """Turns the events of one log entry into phrases, as seen by the sending account."""

    def __init__(self, names: Mapping[int, str], speaker: int, applied: Applied) -> None:
        """Describe `applied` for account `speaker`, or for no account if that is 0."""
        self.names = names
        self.speaker = speaker
        self.facts = applied.facts
        self.fills = {fill.fill_id: fill for fill in applied.fills}

    def outcome(self, reply: Reply) -> str:
        """Return the outcome of a single command."""
        if reply.code != Code.OK:
            code = reply.code.name
            if reply.filled < 0:
                is_waiting = reply.code == Code.MARKET_UNCROSSING
                code = Code.ORDER_WAITING.name if is_waiting else f"{code} by the delay"
            if reply.code == Code.VOTES_MISSING:
                code += f", {reply.filled} more"
            elif reply.code == Code.WITHDRAWAL_TOO_SMALL:
                code += f" below {usdc(reply.result)}"
            elif reply.result > QUOTE_LEGS:
                code += f" for {seconds(-(-reply.result // 10**6) * 10**6)}"
            elif reply.result:
                code += f" in leg {reply.result}"
            return ", ".join([f"rejected {code}", *self.phrases()])
        return ", ".join(self.phrases()) or "ok"

    def phrases(self) -> list[str]:
        """Return a phrase for each fact. A maker's fill is part of its taker's phrase."""
        return [phrase for fact in self.facts if (phrase := self.phrase(fact))]

    def phrase(self, fact: Fact) -> str:
        """Return the phrase for one fact."""
        if fact.kind == "filled":
            fill = self.fills[fact.fill_id]
            if fact.detail == Liquidity.MAKER or fact.order_id == fill.maker_order_id:
                return ""
            return self.filled(fact, fill)
        return self.whose(fact) + str(getattr(self, fact.kind)(fact))

    def whose(self, fact: Fact) -> str:
        """Return the owner's name unless it is the speaker."""
        return "" if fact.account == self.speaker else self.names[fact.account] + " "

    def filled(self, fact: Fact, fill: Fill) -> str:
        """Describe a fill and its fees, from the taker's side, at the taker's price."""
        maker = next(
            other
            for other in self.facts
            if other.kind == "filled"
            and other.fill_id == fact.fill_id
            and other.order_id == fill.maker_order_id
        )
        text = VERBS[fill.kind].format(shares(fact.lots), self.names[maker.account])
        text = f"{self.whose(fact)}{text} @ {price(fact.price)}"
        if fact.fee:
            text += f" fee {usdc(fact.fee)}"
        if maker.fee:
            text += f" maker fee {usdc(maker.fee)}"
        return text

    def rested(self, fact: Fact) -> str:
        """Describe a resting order, with its size if only a part rests."""
        filled = any(fact.order_id == fill.taker_order_id for fill in self.fills.values())
        return f"rested {shares(fact.leaves)}" if filled else "rested"

    def delayed(self, fact: Fact) -> str:
        """Describe an order that waits for a taker delay."""
        return f"delayed {shares(fact.lots)}"

    def reduced(self, fact: Fact) -> str:
        """Describe what is left of an order."""
        return f"reduced to {shares(fact.leaves)}"

    def amended(self, fact: Fact) -> str:
        """Describe an order's new price and size, and whether it lost its queue position."""
        place = "in its place" if fact.detail else "as the newest"
        return f"amended to {shares(fact.lots)} @ {price(fact.price)} {place}"

    def closed(self, fact: Fact) -> str:
        """Describe why an order closed, and its unfilled size."""
        return f"cancelled {shares(fact.leaves)} {CloseReason(fact.detail).name}"

    def deposited(self, fact: Fact) -> str:
        """Describe a credit."""
        return f"credited {usdc(fact.lots)}"

    def sets(self, fact: Fact) -> str:
        """Describe a split or a merge on request."""
        return f"split {shares(fact.lots)}" if fact.lots > 0 else f"merged {shares(-fact.lots)}"

    def received(self, fact: Fact) -> str:
        """Describe a maker rebate or a credit to the fee account."""
        return f"{'rebate' if fact.order_id else 'fees'} {usdc(fact.fee)}"

    def converted(self, fact: Fact) -> str:
        """Describe a conversion and the cash that it paid."""
        return f"converted {shares(fact.lots)} for {usdc(fact.fee)}"

    def outcomes(self, fact: Fact) -> str:
        """Describe a merge of all outcomes."""
        return f"merged {shares(fact.lots)} of every outcome"

    def redeemed(self, fact: Fact) -> str:
        """Describe a payout."""
        return f"redeemed {usdc(fact.fee)}"

    def group(self, fact: Fact) -> str:
        """Describe an order group's state, and how much of its limit is filled."""
        state = OrderGroupState(fact.detail).name.lower()
        return f"group {fact.order_id} {state} {shares(fact.leaves)} of {shares(fact.lots)}"

    def transferred(self, fact: Fact) -> str:
        """Describe one side of a transfer."""
        word = "to" if fact.lots < 0 else "from"
        return f"transferred {usdc(fact.lots)} {word} {self.names[fact.order_id]}"

    def moved(self, fact: Fact) -> str:
        """Describe one side of a move of shares to the parent account."""
        word = "to" if fact.lots + fact.leaves < 0 else "from"
        what = f"{shares(fact.lots)} YES {shares(fact.leaves)} NO"
        return f"moved {what} {word} {self.names[fact.order_id]}"

    def withdrawal(self, fact: Fact) -> str:
        """Describe the state of a withdrawal request."""
        amount = usdc(fact.lots) + (f" and a fee of {usdc(fact.fee)}" if fact.fee else "")
        if fact.detail == WithdrawalState.REQUESTED:
            return f"asked to withdraw {amount} as {fact.order_id}"
        verb = "withdrew" if fact.detail == WithdrawalState.CONFIRMED else "did not withdraw"
        return f"{verb} {amount}"
