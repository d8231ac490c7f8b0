# Generated from node/schema/commands/markets.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Encodes the commands about the lifecycle of markets and events."""

from librt.strings import write_i32_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands
from quorumbook.node.protocol.frame_buffer import as_i32
from quorumbook.node.protocol.names import pad_name
from quorumbook.node.protocol.vault_frames import VaultFrames


class LifecycleFrames(VaultFrames):
    """Writes these commands for `CommandFrames`, which inherits them."""

    def lifecycle(self, kind: i64, market: i64, price: i64) -> None:
        """Write the command whose number is `kind`.

        - MARKET_OPEN: Opens a market for trading.
        - MARKET_HALT: Halts a market until it is opened again.
        - MARKET_CLOSE: Ends trading in a market permanently and cancels its orders.
        - MARKET_RESOLVE: Settles a closed market at a price.
        - MARKET_VOID: Settles a market whose question has no answer.

        - `market`: number of the market
        - `price`: always 0; for MARKET_RESOLVE: price of YES, 0 to 10,000
        """
        assert commands.MARKET_OPEN <= kind <= commands.MARKET_VOID
        out = self._begin(commands.LIFECYCLE_SIZE, kind)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, as_i32(price))

    def auction_call(self, market: i64, begins_at_ns: i64) -> None:
        """Write the command AUCTION_CALL.

        Starts an auction in a market that is CREATED or HALTED: orders rest and may cross, but do
        not trade until the market opens.

        - `market`: number of the market
        - `begins_at_ns`: time of the log at which the auction starts, instead of an earlier
          setting; 0 for now, below 0 to remove the time
        """
        out = self._begin(commands.AUCTION_CALL_SIZE, commands.AUCTION_CALL)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, 0)
        write_i64_le(out, begins_at_ns)

    def market_times(
        self,
        market: i64,
        opens_at_ns: i64,
        closes_at_ns: i64,
        starts_at_ns: i64 = 0,
    ) -> None:
        """Write the command MARKET_TIMES.

        Sets when a market opens, closes and when its game starts, in the log's time.

        - `market`: number of the market
        - `opens_at_ns`: time at which the market opens, 0 if it does not open by itself
        - `closes_at_ns`: time at which the market closes, 0 if it does not close by itself
        - `starts_at_ns`: start of the game, 0 for none: all resting orders are cancelled
          (GAME_STARTED), and trading goes on
        """
        out = self._begin(commands.TIMES_SIZE, commands.MARKET_TIMES)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, 0)
        write_i64_le(out, opens_at_ns)
        write_i64_le(out, closes_at_ns)
        write_i64_le(out, starts_at_ns)

    def pause(self, scope: i64, subject: i64, level: i64) -> None:
        """Write the command PAUSE.

        Restricts trading in the venue, an event, a market or an account.

        - `scope`: a value of `PauseScope`
        - `subject`: number of the event, market or account; 0 for the venue
        - `level`: a value of `PauseLevel`
        """
        out = self._begin(commands.PAUSE_SIZE, commands.PAUSE)
        write_i32_le(out, as_i32(scope))
        write_i32_le(out, as_i32(subject))
        write_i32_le(out, as_i32(level))
        write_i32_le(out, 0)

    def outcome_name(self, market: i64, name: str) -> None:
        """Write the command OUTCOME_NAME.

        Names a market of an augmented event that was created without a name.

        - `market`: number of the market
        - `name`: the name in UTF-8
        """
        out = self._begin(commands.OUTCOME_NAME_SIZE, commands.OUTCOME_NAME)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, 0)
        out.write(pad_name(name))

    def convert(self, account: i64, event: i64, lots: i64, outcomes: bytes) -> None:
        """Write the command CONVERT.

        Turns NO of m outcomes of an exclusive event into (m - 1) USDC a share and YES of every
        other outcome.

        - `account`: account that the command is for
        - `event`: number of the event
        - `lots`: lots of each outcome
        - `outcomes`: one bit for each outcome whose NO is converted: its ordinal in the event,
          lowest first
        """
        assert len(outcomes) == 128
        out = self._begin(commands.CONVERT_SIZE, commands.CONVERT)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(event))
        write_i64_le(out, lots)
        out.write(outcomes)

    def merge_outcomes(self, account: i64, event: i64, lots: i64) -> None:
        """Write the command MERGE_OUTCOMES.

        Turns YES of all outcomes of an exclusive event into 1 USDC a share.

        - `account`: account that the command is for
        - `event`: number of the event
        - `lots`: lots of each outcome
        """
        out = self._begin(commands.OUTCOMES_SIZE, commands.MERGE_OUTCOMES)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(event))
        write_i64_le(out, lots)

    def event_resolve(self, event: i64, winner: i64) -> None:
        """Write the command EVENT_RESOLVE.

        Settles every market of an exclusive event that is not settled: the winner at 10,000, the
        others at 0.

        - `event`: number of the event
        - `winner`: market that has won
        """
        out = self._begin(commands.EVENT_RESOLVE_SIZE, commands.EVENT_RESOLVE)
        write_i32_le(out, as_i32(event))
        write_i32_le(out, as_i32(winner))

    def propose(self, market: i64, price: i64, evidence: bytes) -> None:
        """Write the command PROPOSE.

        Proposes the result of a closed market.

        - `market`: a closed market
        - `price`: price of YES; 10,000 in an exclusive event means that this market has won the
          event
        - `evidence`: hash of the evidence
        """
        assert len(evidence) == 32
        out = self._begin(commands.PROPOSE_SIZE, commands.PROPOSE)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, as_i32(price))
        out.write(evidence)

    def event_close(self, event: i64, last_market: i64) -> None:
        """Write the command EVENT_CLOSE.

        Closes every market of an event that is not closed yet. `result` is their number.

        - `event`: number of the event
        - `last_market`: highest number of its unsettled markets; with a higher one, the reply is
          EVENT_CHANGED
        """
        out = self._begin(commands.EVENT_CLOSE_SIZE, commands.EVENT_CLOSE)
        write_i32_le(out, as_i32(event))
        write_i32_le(out, as_i32(last_market))

    def event_propose(
        self,
        event: i64,
        last_market: i64,
        unsettled: i64,
        voids: i64,
        evidence: bytes,
        winners: bytes,
    ) -> None:
        """Write the command EVENT_PROPOSE.

        Proposes the results of all unsettled markets of a closed event, or of none. It replaces
        proposals and decides disputes, like PROPOSE, DISPUTE and DECIDE. In an exclusive event, all
        windows then end together.

        - `event`: number of the event
        - `last_market`: highest number of its unsettled markets
        - `unsettled`: how many of its markets are not settled; if either field differs, the reply
          is EVENT_CHANGED
        - `voids`: 1 if there is no winner: each market gets 5,000, or the named outcomes of an
          exclusive event share what is left of 10,000; else 0
        - `evidence`: hash of the evidence
        - `winners`: one bit for each unsettled market, the lowest number first: 1 for 10,000, and 0
          for 0. An exclusive event has one winner
        """
        assert len(evidence) == 32
        assert len(winners) == 128
        out = self._begin(commands.EVENT_PROPOSE_SIZE, commands.EVENT_PROPOSE)
        write_i32_le(out, as_i32(event))
        write_i32_le(out, as_i32(last_market))
        write_i32_le(out, as_i32(unsettled))
        write_i32_le(out, as_i32(voids))
        out.write(evidence)
        out.write(winners)

    def decide(self, market: i64, price: i64, evidence: bytes) -> None:
        """Write the command DECIDE.

        Decides a dispute.

        - `market`: a closed market
        - `price`: price of YES; 10,000 in an exclusive event means that this market has won the
          event
        - `evidence`: hash of the evidence
        """
        assert len(evidence) == 32
        out = self._begin(commands.PROPOSE_SIZE, commands.DECIDE)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, as_i32(price))
        out.write(evidence)

    def dispute(self, market: i64, evidence: bytes) -> None:
        """Write the command DISPUTE.

        Disputes the proposed result of a market, so that it does not become final by itself.

        - `market`: number of the market
        - `evidence`: hash of the reasons
        """
        assert len(evidence) == 32
        out = self._begin(commands.DISPUTE_SIZE, commands.DISPUTE)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, 0)
        out.write(evidence)

    def attest(
        self,
        market: i64,
        turn: i64,
        price: i64,
        evidence: bytes,
        public_key: bytes,
        signature: bytes,
    ) -> None:
        """Write the command ATTEST.

        Submits a resolver's signed statement about the result of a market; see
        `node.protocol.attestation`.

        - `market`: a closed market
        - `turn`: how often the result has been disputed
        - `price`: price of YES
        - `evidence`: hash of the evidence
        - `public_key`: Ed25519 key of the resolver
        - `signature`: Ed25519, over the 120 bytes of the statement
        """
        assert len(evidence) == 32
        assert len(public_key) == 32
        assert len(signature) == 64
        out = self._begin(commands.ATTEST_SIZE, commands.ATTEST)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, as_i32(turn))
        write_i32_le(out, as_i32(price))
        write_i32_le(out, 0)
        out.write(evidence)
        out.write(public_key)
        out.write(signature)

    def market_terms(
        self,
        market: i64,
        challenge_seconds: i64,
        quorum: i64,
        rules_hash: bytes,
    ) -> None:
        """Write the command MARKET_TERMS.

        Sets how a market is resolved, while it is CREATED.

        - `market`: number of the market
        - `challenge_seconds`: challenge window, 0 to 2,592,000; -1 for the limit CHALLENGE_SECONDS
        - `quorum`: resolvers that must attest the same, 1 to 16; 0 for the limit RESOLVER_QUORUM
        - `rules_hash`: SHA-256 of the text of the market's rules, 0 for none
        """
        assert len(rules_hash) == 32
        out = self._begin(commands.MARKET_TERMS_SIZE, commands.MARKET_TERMS)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, as_i32(challenge_seconds))
        write_i32_le(out, as_i32(quorum))
        write_i32_le(out, 0)
        out.write(rules_hash)

    def taker_delay_set(self, market: i64, delay_ns: i64) -> None:
        """Write the command TAKER_DELAY_SET.

        Sets how long an order waits before it takes from a market's book. Waiting orders keep their
        time.

        - `market`: a market that has not closed
        - `delay_ns`: up to 10 seconds; 0 for none
        """
        out = self._begin(commands.TAKER_DELAY_SET_SIZE, commands.TAKER_DELAY_SET)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, 0)
        write_i64_le(out, delay_ns)

    def attest_with_terms(
        self,
        market: i64,
        turn: i64,
        price: i64,
        evidence: bytes,
        public_key: bytes,
        signature: bytes,
        digest: bytes,
    ) -> None:
        """Write the command ATTEST_WITH_TERMS.

        An ATTEST that counts only for a market with these terms.

        - `market`: a closed market
        - `turn`: how often the result has been disputed
        - `price`: price of YES
        - `evidence`: hash of the evidence
        - `public_key`: Ed25519 key of the resolver
        - `signature`: Ed25519, over the statement of an ATTEST and then `digest`
        - `digest`: BLAKE3 of the event's and the market's name (64 bytes each) and, from the TERMS
          record, `rules_hash`, `key` and `closed_at`
        """
        assert len(evidence) == 32
        assert len(public_key) == 32
        assert len(signature) == 64
        assert len(digest) == 32
        out = self._begin(commands.ATTEST_WITH_TERMS_SIZE, commands.ATTEST_WITH_TERMS)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, as_i32(turn))
        write_i32_le(out, as_i32(price))
        write_i32_le(out, 0)
        out.write(evidence)
        out.write(public_key)
        out.write(signature)
        out.write(digest)
