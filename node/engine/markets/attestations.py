"""Checks that a resolver has made an attestation, and for this very market.

After a restore, another market can have the number of a lost one. Its attestations are in every
backup, and one stolen key could send them again.
"""

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.markets.market_terms import terms_in_force
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.state.state import State
from quorumbook.node.protocol.attestation import is_attested, terms_digest


def check_origin(state: State, sender: Key, kind: i64, frame: bytes, offset: i64) -> Code:
    """Check an attestation's signature, and its terms or its sender.

    The signature does not count toward the entry's limit, or a leader could have it rejected. Only
    resolvers and operators get here.
    """
    command = frame[offset : offset + i32_at(frame, offset)]
    market = state.market(i32_at(command, layout.ATTEST_MARKET))
    if market is not None and market.event.is_of_staff:
        return Code.NOT_PERMITTED
    has_terms = kind == layout.ATTEST_WITH_TERMS
    # Before the switch to signed commands, the leader's gateway verifies an ATTEST.
    is_checked = has_terms or state.signing.covers(state.log_index)
    if is_checked and not is_attested(state.cluster_id, command):
        return Code.ATTESTATION_NOT_SIGNED
    if has_terms:
        return check_attested_terms(state, command)
    if state.rules_version < since.ATTESTED_TERMS or (
        sender.role == terms.OPERATOR and not state.is_protected
    ):
        return Code.OK  # Without protection, one operator can resolve a market anyway.
    resolver = command[layout.ATTEST_PUBLIC_KEY : layout.ATTEST_SIGNATURE]
    return Code.OK if resolver == sender.public_key else Code.NOT_PERMITTED


def check_attested_terms(state: State, command: bytes) -> Code:
    """Check that the market of an ATTEST_WITH_TERMS has the terms that it names."""
    market = state.market(i32_at(command, layout.ATTEST_MARKET))
    if market is None or market.state != terms.CLOSED:
        return Code.OK  # It is rejected for that.
    own = terms_in_force(state, market)
    digest = terms_digest(market.event.name, market.name, own.rules_hash, own.key, own.closed_at)
    return Code.OK if command[layout.ATTEST_SIZE :] == digest else Code.ATTESTED_TERMS_DIFFER
