"""Flow steps for keys, disconnects and leader changes."""

from dataclasses import dataclass

from hypothesis import strategies as st

from quorumbook.node.domain.limits import Limit
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import OPERATOR_KEY, SECOND_NS, address_of
from tests.support.flows.accounts import bot_key

LAPTOP = b"laptop".ljust(32, b".")
"""A second key of account 2."""
SPARE = tuple(b"spare" + number.to_bytes(27, "big") for number in range(3))
"""Keys in whose name nobody speaks."""


@dataclass(frozen=True)
class Leave(c.Command):
    """Disconnect the client of an account's key. A flow turns this into a SESSION_GONE."""

    kind = a.SessionGone.kind
    account: int

    def body(self) -> bytes:
        """Not supported: this step is never logged."""
        raise NotImplementedError


grants = st.builds(
    c.KeyGrant,
    public_key=st.sampled_from((*SPARE, LAPTOP, bot_key(1))),
    role=st.sampled_from((1, 1, 2, 0, 9)),
    account=st.sampled_from((1, 2, 3, 0, 99)),
)
revocations = st.builds(
    c.KeyRevoke, st.sampled_from((*SPARE, *SPARE, LAPTOP, bot_key(3), OPERATOR_KEY, bytes(32)))
)
keys = st.one_of(grants, grants, revocations, st.just(c.Checkpoint()))

registrations = st.builds(
    a.KeyRegister,
    owner=st.sampled_from((1, 1, 2, 2, 3, 99)).map(address_of),
    public_key=st.sampled_from((*SPARE, *SPARE, bot_key(1))),
    nonce=st.integers(1, 40),
    rights=st.sampled_from((0, 1, 2, 2, 3, 3, 4, -1)),
    expiry_ns=st.one_of(st.just(1 << 62), st.integers(20, 110).map(SECOND_NS.__mul__)),
    account=st.sampled_from((0, 0, 0, 1, 5, 99)),
    chain_id=st.sampled_from((0,) * 9 + (1,)),
)
resuming = st.builds(c.Configure, st.just(Limit.RESUME_SECONDS), st.sampled_from((0, 1, 3)))
leaving = st.builds(Leave, account=st.sampled_from((1, 1, 2, 2, 3, 0)))
leaders = st.one_of(registrations, registrations, leaving, leaving, st.just(a.Resume()), resuming)
