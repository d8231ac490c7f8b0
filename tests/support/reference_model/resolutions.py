"""Model of resolutions: proposals, challenge windows, disputes and attestations."""

from functools import partial

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import MarketState, ResolutionStage
from tests.support.commands import lifecycle as life
from tests.support.engine.venue_driver import SECOND_NS
from tests.support.reference_model.book import WHOLE
from tests.support.reference_model.lifecycle import UNDER_WAY, Due
from tests.support.reference_model.outcomes import ModelOutcomes
from tests.support.reference_model.records import (
    SETTLED,
    ModelMarket,
    ModelResolution,
    Outcome,
    RejectedError,
    require,
)


class ModelResolutions(ModelOutcomes):
    """Decides the final price of a closed market, and when it becomes final."""

    recovered_at_ns = 0

    def _note_outage(self, now_ns: int) -> None:
        """Extend each window by a gap of over 3 s, and by the time that clients need to return."""
        gap_ns = now_ns - self.now_ns
        if self.rules < 9 or not self.resolutions or gap_ns <= 3 * SECOND_NS:
            return
        still_given_ns = max(0, self.recovered_at_ns - self.now_ns)
        added_ns = max(0, min(gap_ns, 60 * SECOND_NS) - still_given_ns)
        self.recovered_at_ns = now_ns + still_given_ns + added_ns
        for known in self.resolutions.values():
            if known.stage != ResolutionStage.ATTESTING:
                known.final_at_ns += gap_ns + added_ns
            if known.stage == ResolutionStage.PROPOSED and known.final_at_ns > now_ns:
                known.due_ns = known.final_at_ns

    def _resolution(self, number: int) -> ModelResolution:
        return self.resolutions.setdefault(number, ModelResolution())

    def _propose(self, command: life.Propose) -> Outcome:
        market = self._proposable(command.market, command.price, by_people=True)
        known = self.resolutions.get(market.number, ModelResolution())
        require(known.turn == 0, Code.RESOLUTION_DISPUTED)
        require(not self._has_ended(known), Code.RESOLUTION_PENDING)
        self._begin_window(market, command.price, command.evidence)
        if self.rules >= 3 and self._names_winner(market, command.price):
            for other in market.event.markets:
                rival = self.resolutions.get(other.number, ModelResolution())
                is_open = rival.stage == ResolutionStage.PROPOSED and not self._has_ended(rival)
                if other is not market and is_open and rival.turn == 0:
                    final_at_ns = self.resolutions[market.number].final_at_ns
                    rival.final_at_ns = max(rival.final_at_ns, final_at_ns)
                    self._set_proposal(other, 0, command.evidence)
        self._stop_rivals(market)
        return Outcome(Code.OK)

    def _stop_rivals(self, market: ModelMarket) -> None:
        if self.rules >= 10 and market.event.exclusive and self._proposed_price(market):
            for other in market.event.markets:
                self._stop_for_result(other)

    def _is_halted_by_result(self, market: ModelMarket) -> bool:
        return self.rules >= 10 and market.state == MarketState.HALTED and self._has_result(market)

    def _waits_for_close(self, market: ModelMarket) -> bool:
        """Return whether a market, or a rival of it, closes only when the result is final."""
        others = [other.state for other in market.event.markets if other is not market]
        has_rival = self._has_winner(market.event) and any(state in UNDER_WAY for state in others)
        return has_rival or self._is_halted_by_result(market)

    def _unsettled(self, event: int) -> list[ModelMarket]:
        require(event in self.events, Code.UNKNOWN_EVENT)
        markets = [market for market in self.events[event].markets if market.state not in SETTLED]
        require(bool(markets), Code.EVENT_SETTLED)
        return markets

    def _eventclose(self, command: life.EventClose) -> Outcome:
        markets = self._unsettled(command.event)
        require(all(market.number <= command.last_market for market in markets), Code.EVENT_CHANGED)
        alive = [market for market in markets if market.state != MarketState.CLOSED]
        for market in alive:
            self._close_market(market)
        return Outcome(Code.OK, len(alive))

    def _eventpropose(self, command: life.EventPropose) -> Outcome:
        markets = self._unsettled(command.event)
        seen = (command.last_market, command.unsettled)
        require(seen == (markets[-1].number, len(markets)), Code.EVENT_CHANGED)
        for market in markets:
            known = self.resolutions.get(market.number, ModelResolution())
            require(not self._has_ended(known), Code.RESOLUTION_PENDING)
        results = list(zip(markets, self._event_prices(command, markets), strict=True))
        for market in markets:
            self._stop_for_result(market)
        if not markets[0].event.exclusive:
            for result in results:
                self._propose_together([result], command.evidence)
            return Outcome(Code.OK)
        needed = [
            (market, price)
            for market, price in results
            if command.voids or price or self._proposed_price(market) is not None
        ]
        self._propose_together(needed, command.evidence)
        return Outcome(Code.OK)

    def _event_prices(self, command: life.EventPropose, markets: list[ModelMarket]) -> list[int]:
        is_exclusive, named = markets[0].event.exclusive, [one for one in markets if one.is_named]
        has_losers = self.rules >= 10 and is_exclusive and command.winners
        if command.voids == 1 and (has_losers or not command.winners):
            require(all(place < len(markets) for place in command.winners), Code.WINNER_INVALID)
            named = [market for market in named if markets.index(market) not in command.winners]
            if has_losers:
                require(bool(named) and self._prices(markets[0]) < WHOLE, Code.WINNER_INVALID)
            require(bool(named), Code.OUTCOME_UNNAMED)
            if not is_exclusive:
                return [WHOLE // 2 for _ in markets]
            share, rest = divmod(WHOLE - self._prices(markets[0]), len(named))
            shares = {market.number: share + (place < rest) for place, market in enumerate(named)}
            return [shares.get(market.number, 0) for market in markets]
        fits = command.voids == 0 and all(place < len(markets) for place in command.winners)
        require(fits and (not is_exclusive or len(command.winners) == 1), Code.WINNER_INVALID)
        if is_exclusive:
            self._require_price(markets[command.winners[0]], WHOLE)
        return [WHOLE * (place in command.winners) for place in range(len(markets))]

    def _proposed_price(self, market: ModelMarket) -> int | None:
        known = self.resolutions.get(market.number, ModelResolution())
        return None if known.stage == ResolutionStage.ATTESTING else known.price

    def _propose_together(self, results: list[tuple[ModelMarket, int]], evidence: bytes) -> None:
        ends = [
            self.now_ns,
            *(self._resolution(market.number).final_at_ns for market, _ in results),
        ]
        if any(self._proposed_price(market) != price for market, price in results):
            ends.append(self.now_ns + self._window(results[0][0]) * SECOND_NS)
        for market, price in results:
            known = self._resolution(market.number)
            is_proposed = known.stage == ResolutionStage.PROPOSED
            stays = is_proposed and known.price == price
            if is_proposed and not stays and (known.turn or known.words):
                self._set_disputed(known)
            if known.stage == ResolutionStage.DISPUTED:
                known.is_held, known.words = True, {}
            known.final_at_ns = max(ends)
            self._set_proposal(market, price, known.evidence if stays else evidence)

    def _is_operator(self) -> bool:
        """Return whether an operator has sent the command."""
        raise NotImplementedError

    def _proposable(self, number: int, price: int, *, by_people: bool = False) -> ModelMarket:
        require(number in self.markets, Code.UNKNOWN_MARKET)
        market = self.markets[number]
        is_halted = by_people and self._is_halted_by_result(market)
        require(is_halted or market.state == MarketState.CLOSED, Code.MARKET_STATE_INVALID)
        self._require_price(market, price)
        return market

    def _require_price(self, market: ModelMarket, price: int) -> None:
        require(0 <= price <= WHOLE, Code.RESOLUTION_PRICE_OUT_OF_RANGE)
        if market.event.exclusive:
            total = price + self._prices(market)
            require(total <= WHOLE, Code.RESOLUTION_SUM_INVALID)
        require(market.is_named or price == 0, Code.OUTCOME_UNNAMED)

    def _has_ended(self, known: ModelResolution) -> bool:
        """Return whether the challenge window is over, even if settlement is still delayed."""
        return known.stage == ResolutionStage.PROPOSED and known.final_at_ns <= self.now_ns

    def _prices(self, market: ModelMarket) -> int:
        return sum(other.price for other in market.event.markets if other.state in SETTLED)

    def _begin_window(self, market: ModelMarket, price: int, evidence: bytes) -> None:
        known, window = self._resolution(market.number), self._window(market)
        known.final_at_ns = max(known.final_at_ns, self.now_ns + window * SECOND_NS)
        self._set_proposal(market, price, evidence)

    def _set_proposal(self, market: ModelMarket, price: int, evidence: bytes) -> None:
        known = self._resolution(market.number)
        known.stage, known.price, known.evidence = ResolutionStage.PROPOSED, price, evidence
        known.due_ns = known.final_at_ns

    def _dispute(self, command: life.Dispute) -> Outcome:
        require(command.market in self.markets, Code.UNKNOWN_MARKET)
        known = self.resolutions.get(command.market, ModelResolution())
        require(known.stage != ResolutionStage.ATTESTING, Code.RESOLUTION_NOT_PROPOSED)
        holds, is_disputed = (
            self.rules >= 4 and self._is_operator(),
            known.stage == ResolutionStage.DISPUTED,
        )
        in_the_way = (is_disputed, known.is_held)
        require(not (all(in_the_way) if holds else any(in_the_way)), Code.RESOLUTION_DISPUTED)
        require(not self._has_ended(known), Code.RESOLUTION_NOT_PROPOSED)
        known.is_held = holds
        self._set_disputed(known)
        return Outcome(Code.OK)

    def _set_disputed(self, known: ModelResolution) -> None:
        known.stage, known.words, known.due_ns = ResolutionStage.DISPUTED, {}, 0
        known.turn += 1

    def _settle_dispute(self, market: ModelMarket, price: int, evidence: bytes) -> None:
        """Decide a dispute. The price is final once the challenge window has passed."""
        known = self.resolutions[market.number]
        if self.rules >= 4 and price != known.price:
            self._begin_window(market, price, evidence)
        if known.final_at_ns <= self.now_ns and not self._waits_for_close(market):
            self._make_final(market, price)
        else:
            self._set_proposal(market, price, evidence)

    def _decide(self, command: life.Decide) -> Outcome:
        require(command.market in self.markets, Code.UNKNOWN_MARKET)
        market = self.markets[command.market]
        if market.state in SETTLED or not self._waits_for_close(market):
            self._require_final(market, command.price)
        else:
            if self._names_winner(market, command.price):
                self._require_uncontested(market.event, market.number)
            self._require_price(market, command.price)
        known = self.resolutions.get(command.market, ModelResolution())
        require(known.stage == ResolutionStage.DISPUTED, Code.RESOLUTION_NOT_DISPUTED)
        if self.rules >= 4:
            known.is_held, known.words = True, {}
        self._settle_dispute(market, command.price, command.evidence)
        self._stop_rivals(market)
        return Outcome(Code.OK)

    def _attest(self, command: life.Attest) -> Outcome:
        market = self._proposable(command.market, command.price)
        require(command.public_key in self.resolvers, Code.RESOLVER_UNKNOWN)
        known = self.resolutions.get(command.market, ModelResolution())
        for other in market.event.markets if market.event.exclusive else [market]:
            is_held = self.resolutions.get(other.number, ModelResolution()).is_held
            require(not is_held, Code.RESOLUTION_DISPUTED)
        require(command.turn == known.turn, Code.ROUND_INVALID)
        word = (command.price, command.evidence)
        require(command.public_key not in known.words, Code.ALREADY_ATTESTED)
        require(len(known.words) < 16, Code.TOO_MANY_ATTESTATIONS)
        require(not self._has_ended(known), Code.RESOLUTION_PENDING)
        attestations = {**known.words, command.public_key: word}
        agreeing = [
            key for key in attestations if attestations[key] == word and key in self.resolvers
        ]
        enough = len(agreeing) >= self._quorum(market)
        if enough and known.stage == ResolutionStage.DISPUTED:
            self._require_final(market, command.price)
            known.words = attestations
            self._settle_dispute(market, command.price, command.evidence)
            self._stop_rivals(market)
            return Outcome(Code.OK)
        self._resolution(command.market).words = attestations
        proposed = known.stage == ResolutionStage.PROPOSED
        if enough and not known.turn and not (proposed and (known.price, known.evidence) == word):
            self._begin_window(market, *word)
        if enough:
            self._stop_rivals(market)
        return Outcome(Code.OK)

    def _names_winner(self, market: ModelMarket, price: int) -> bool:
        return bool(market.event.exclusive) and price == WHOLE

    def _require_final(self, market: ModelMarket, price: int) -> None:
        """Reject unless a market can be settled at a price now."""
        require(market.state == MarketState.CLOSED, Code.MARKET_STATE_INVALID)
        require(0 <= price <= WHOLE, Code.RESOLUTION_PRICE_OUT_OF_RANGE)
        if self._names_winner(market, price):
            self._require_winner(market.event, market.number)
            return
        self._require_settlement(market, price)
        require(market.is_named or price == 0, Code.OUTCOME_UNNAMED)

    def _is_agreed(self, market: ModelMarket, price: int) -> bool:
        """Return whether the event's other proposals and prices leave exactly this price."""
        others = [
            self.resolutions.get(other.number, ModelResolution())
            for other in market.event.markets
            if other is not market and other.state not in SETTLED
        ]
        trades = any(
            other.state in UNDER_WAY for other in market.event.markets if other is not market
        )
        if self.rules >= 9 and price == 0 and trades and not self._has_winner(market.event):
            return True
        stages = [known.stage for known in others]
        proposed = [known.price for known in others if known.stage == ResolutionStage.PROPOSED]
        total = price + self._prices(market) + sum(proposed)
        fits = total == WHOLE or (total < WHOLE and ResolutionStage.ATTESTING in stages)
        return not market.event.exclusive or (fits and ResolutionStage.DISPUTED not in stages)

    def _require_settlement(self, market: ModelMarket, price: int) -> None:
        """Reject a price that an exclusive event cannot pay, or while orders are cancelled."""
        self._require_no_rival(market, price)
        if market.event.exclusive:
            others = [other for other in market.event.markets if other is not market]
            total = price + self._prices(market)
            last = all(other.state in SETTLED for other in others)
            fits = total == WHOLE if last else total <= WHOLE
            require(fits, Code.RESOLUTION_SUM_INVALID)
        require(not market.sweeping, Code.MARKET_SWEEPING)

    def _make_final(self, market: ModelMarket, price: int) -> None:
        if self._names_winner(market, price):
            self._settle_event(market.event, market.number)
        else:
            market.state, market.price = MarketState.RESOLVED, price
            market.sweeping = True
            self.resolutions.pop(market.number, None)

    def _due(self) -> list[Due]:
        proposed = [
            (known.due_ns, 12, number, partial(self._be_final, number))
            for number, known in self.resolutions.items()
            if known.stage == ResolutionStage.PROPOSED
        ]
        return super()._due() + proposed

    def _close_for_payout(self, market: ModelMarket) -> None:
        """Close a market, or all outcomes if people have divided the whole payout among them."""
        known = [self.resolutions.get(other.number) for other in market.event.markets]
        total = self._prices(market) + sum(r.price for r in known if r and not r.words)
        is_divided = market.event.exclusive and total == WHOLE
        for other in market.event.markets if is_divided else [market]:
            if other.state in (MarketState.CREATED, *UNDER_WAY):
                self._close_market(other)
                other.sweeping = False

    def _be_final(self, number: int) -> None:
        """Settle a market whose proposal was not disputed in time."""
        known, market = self.resolutions[number], self.markets[number]
        if self.rules >= 10:
            if not self._is_agreed(market, known.price):
                self._set_disputed(known)
                return
            self._close_for_payout(market)
        try:
            self._require_final(market, known.price)
        except RejectedError as rejection:
            if rejection.code == Code.MARKET_SWEEPING:
                known.due_ns = self.now_ns + 1
            else:
                self._set_disputed(known)
        else:
            if self._is_agreed(market, known.price):
                self._make_final(market, known.price)
            else:
                self._set_disputed(known)
