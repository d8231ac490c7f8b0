"""A taker meets orders that a kill switch has cancelled but not yet removed from the book."""

from quorumbook.chaos.simulation.scripts.operator_script import OperatorScript
from quorumbook.node.domain import commands, terms

_MAKER = 1
_TAKER = 2
_MARKET = 2


class StoppedMaker(OperatorScript):
    """A taker meets pending cancels before the background job at the entry's end closes them."""

    def play(self) -> None:
        """Put the kill switch and the taker into one entry."""
        self.open_venue()
        buy = (_MARKET, 1, 5_000, terms.BUY_YES, terms.GTC, 3)
        sell = (_MARKET, 1, 5_000, terms.BUY_NO, terms.GTC, 3)
        subject = (terms.SCOPE_ACCOUNT, _MAKER, terms.STOP_ON_REQUEST, 0)
        self.say("an order rests")
        self.tell(lambda frames: frames.place(_MAKER, *buy))
        self.say("its account is stopped, and another one takes its price")
        self.tell(
            lambda frames: frames.stop(commands.STOP, _MAKER, *subject),
            lambda frames: frames.place(_TAKER, *sell),
        )
