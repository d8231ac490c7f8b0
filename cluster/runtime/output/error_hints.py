"""Hints for rejected commands: the command that shows or fixes the cause."""

from typing import Final

from quorumbook.client import RejectedError
from quorumbook.node.domain.codes import Code

_BOUNDS: Final = "`quorumbook risk limits` shows and sets limits"
_MARKET: Final = "`quorumbook market show` shows which prices and sizes are valid"
_MONEY: Final = (
    "`quorumbook account show` shows the free balance, `quorumbook account deposit` adds to it"
)
_PAUSES: Final = "`quorumbook risk show` lists pauses, `quorumbook pause none` ends one"
_STATE: Final = "`quorumbook market show` shows its state"
_STOPS: Final = "`quorumbook risk show` lists kill switches, `quorumbook risk lift` lifts one"
_TERMS: Final = "`quorumbook account withdrawal-terms` shows the minimum, the fee and the limit"

ADVICE: Final = {
    Code.AGENT_EXPIRED: "`quorumbook risk agent --expires` gives it more time",
    Code.KEY_REVOKED: "`quorumbook keys init` creates another key",
    Code.LAST_OPERATOR_KEY: "`quorumbook keys grant` makes another key an operator first",
    Code.NOT_PERMITTED: "`quorumbook keys roles` shows each key's role. In a protected exchange, "
    "only an account's own keys act for it",
    Code.QUORUM_TOO_SMALL: "`quorumbook config limits` shows resolver_quorum",
    Code.UNKNOWN_COMMAND: "`quorumbook upgrade` switches to the trading rules of this release",
    Code.TOO_FEW_OPERATORS: "`quorumbook keys grant NAME operator` adds one",
    Code.TOO_MANY_VOTES: "`quorumbook votes withdraw` withdraws them",
    Code.ACCOUNT_STOPPED: _STOPS,
    Code.KEY_STOPPED: _STOPS,
    Code.MARKET_STOPPED: _STOPS,
    Code.VENUE_STOPPED: _STOPS,
    Code.PAUSED_POST_ONLY: _PAUSES,
    Code.PAUSED_CANCEL_ONLY: _PAUSES,
    Code.PAUSED_HALTED: _PAUSES,
    Code.INSUFFICIENT_FUNDS: _MONEY,
    Code.INSUFFICIENT_SHARES: "`quorumbook account show` shows the free shares",
    Code.UNKNOWN_ACCOUNT: "`quorumbook account list` shows the accounts",
    Code.UNKNOWN_EVENT: "`quorumbook event list` shows the events",
    Code.UNKNOWN_MARKET: "`quorumbook market list` shows the markets",
    Code.UNKNOWN_ORDER: "`quorumbook order list` shows an account's open orders",
    Code.UNKNOWN_SCHEDULE: "`quorumbook fees list` shows the fee schedules",
    Code.TRANSFER_ALREADY_DONE: "`quorumbook account show` shows the last transfer number",
    Code.UNKNOWN_WITHDRAWAL: "`quorumbook account withdrawals` lists the pending ones",
    Code.WITHDRAWAL_TOO_SMALL: _TERMS,
    Code.WITHDRAWAL_RATE_EXCEEDED: _TERMS,
    Code.MARKET_NOT_OPEN: _STATE,
    Code.MARKET_STATE_INVALID: _STATE,
    Code.RESOLUTION_PENDING: "`quorumbook resolution show` shows the result that waits, and "
    "`quorumbook todo` those that are signed",
    Code.RESOLUTION_DISPUTED: "`quorumbook resolution decide` ends a dispute",
    Code.RESOLUTION_SUM_INVALID: "`quorumbook result` settles all its markets together",
    Code.ROUND_INVALID: "`quorumbook resolution show` shows the current round",
    Code.OUTCOME_UNNAMED: "`quorumbook market name` sets its name",
    Code.PRICE_OFF_TICK: _MARKET,
    Code.SIZE_BELOW_MINIMUM: _MARKET,
    Code.VALUE_BELOW_MINIMUM: _MARKET,
    Code.PRICE_OUTSIDE_BAND: _MARKET,
    Code.REDUCE_ONLY: _BOUNDS,
    Code.ORDER_TOO_LARGE: _BOUNDS,
    Code.TOO_MANY_POSITIONS: _BOUNDS,
    Code.POSITION_LIMIT_EXCEEDED: _BOUNDS,
    Code.ORDER_GROUP_TRIGGERED: "`quorumbook group reset` lets the group accept orders again",
    Code.LIMIT_OUT_OF_RANGE: "`quorumbook config limits` shows the valid range of each limit",
}

VAULT_ADVICE: Final = {
    "AlreadyVetoed": "prices can be vetoed once for each set of keys: install other keys",
    "CapReached": "the daily limit for payments is used up; it refills evenly over the day",
    "Expired": "the deadline of the signatures has passed or is too near: prepare them again",
    "GuardianProposed": "the guardian has consented to keys, and nobody else can replace them",
    "IsFrozen": "it is frozen: `quorumbook settlement redeem`, then `quorumbook settlement escape`",
    "IsLeaving": "the owner has requested an exit; deposits are accepted again afterwards, by "
    "versions 2 and 3 of the vault only from the owner",
    "IsPaused": "the guardian has paused it, for three days at most",
    "KeysChanging": "the guardian has proposed new keys after a theft; anybody can install them a "
    "day later, and `quorumbook settlement rotate status` shows when",
    "NoExit": "there is no exit request; `quorumbook settlement exit` makes one",
    "NoMove": "no move was announced: `quorumbook settlement move status` shows the next step",
    "NoRotation": "no new keys are waiting to be installed",
    "NotApproved": "new keys need the guardian's consent: `quorumbook settlement guardian approve`",
    "NotFrozen": "the venue still pays withdrawals; use `quorumbook settlement exit` to leave",
    "NotGuardian": "`quorumbook settlement guardian show` shows the guardian; with --print, a "
    "command prints the transaction for a multisig wallet",
    "NotOwner": "this vault's balances move to another one; only the owner can be paid instead",
    "NotPaused": "withdrawals can be returned only during a pause: `quorumbook settlement "
    "guardian pause`",
    "NothingQueued": "the withdrawal was paid or returned already, or never existed; `quorumbook "
    "settlement guardian show` lists the queue",
    "OtherBatch": "another batch has settled meanwhile; check that it is the exchange's own",
    "Recovering": "no withdrawal is returned between the guardian's proposal of keys and the next "
    "batch; `quorumbook settlement guardian return --after` still cancels them",
    "PauseTooSoon": "there must be seven days between two pauses; `quorumbook settlement guardian "
    "show` shows when the next may begin",
    "BetweenParts": "a batch is settling in parts; the vault can be frozen after it, or a day "
    "after its first part at the latest",
    "TooEarly": "a delay is not over; `quorumbook settlement exit` shows when the vault can be "
    "frozen, `quorumbook settlement move status` when a move can begin",
    "TooLittle": "the amount is below the minimum for deposits and exits; `quorumbook "
    "settlement redeem` turns settled positions into cash",
    "UnknownAccount": "this address has no account in the vault; check the key, or give --owner",
}
"""Keys are the names of the errors in the vault contract."""


def advised(error: RejectedError) -> str:
    """Return the message of a rejection, with the command that helps if there is one."""
    advice = ADVICE.get(error.code)
    return f"{error}; {advice}" if advice else str(error)


def advised_refusal(name: str) -> str:
    """Return the meaning of an error of the vault, with a hint if there is one."""
    advice = VAULT_ADVICE.get(name)
    return (
        f"the vault rejected the transaction ({name}): {advice}"
        if advice
        else f"the vault rejected the transaction: {name}"
    )
