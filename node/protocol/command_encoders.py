# Generated from node/schema/commands. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Encodes the commands whose methods follow from the schema."""

from typing import Final

from librt.strings import write_i16_le, write_i32_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands, vault_commands
from quorumbook.node.protocol.frame_buffer import FrameBuffer, as_i16, as_i32
from quorumbook.node.protocol.names import pad_name

AGENT_ENTRIES: Final = 8


class CommandEncoders(FrameBuffer):
    """The generated methods of `CommandFrames`."""

    def place(
        self,
        account: i64,
        market: i64,
        client_order_id: i64,
        price: i64,
        intent: i64,
        time_in_force: i64,
        lots: i64,
    ) -> None:
        """Write the command PLACE.

        Places an order.

        - `account`: account that the command is for
        - `market`: market of the order or the shares
        - `client_order_id`: above 0, unique among the account's live and recent orders
        - `price`: limit price of what is bought or sold: the NO price for NO
        - `intent`: a value of `Intent`
        - `time_in_force`: a value of `TimeInForce`; GTD needs an expiry, see PLACE_WITH_TERMS
        - `lots`: size of the order
        """
        out = self._begin(commands.PLACE_SIZE, commands.PLACE)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(market))
        write_i64_le(out, client_order_id)
        write_i32_le(out, as_i32(price))
        write_i16_le(out, as_i16(intent))
        write_i16_le(out, as_i16(time_in_force))
        write_i64_le(out, lots)

    def place_with_terms(  # noqa: PLR0913, PLR0917 - the fields of the frame
        self,
        account: i64,
        market: i64,
        client_order_id: i64,
        price: i64,
        intent: i64,
        time_in_force: i64,
        lots: i64,
        expiry_ns: i64 = 0,
        accept_by_ns: i64 = 0,
        self_trade: i64 = 0,
        flags: i64 = 0,
        spend: i64 = 0,
        group: i64 = 0,
    ) -> None:
        """Write the command PLACE_WITH_TERMS.

        Places an order, with more options than PLACE.

        - `account`: account that the command is for
        - `market`: market of the order or the shares
        - `client_order_id`: above 0, unique among the account's live and recent orders
        - `price`: limit price of what is bought or sold: the NO price for NO
        - `intent`: a value of `Intent`
        - `time_in_force`: a value of `TimeInForce`; GTD needs an expiry, see PLACE_WITH_TERMS
        - `lots`: size of the order
        - `expiry_ns`: time of the log at which the order ends; required for GTD, optional for
          POST_ONLY, else 0
        - `accept_by_ns`: the order is rejected if the log's time is later; 0 for no limit
        - `self_trade`: what to cancel when the order meets one of its own account, or since rules 2
          of any account of its owner: 0 CANCEL_RESTING, 1 CANCEL_TAKER (the rest of this order), 2
          CANCEL_BOTH. Since rules 2, 4, 5 and 6 do the same only within the account. Since rules 4,
          an agent cancels only its own orders: see AGENT_SET
        - `flags`: 1 REDUCE_ONLY; 2 CANCEL_ON_PAUSE: cancel the order when a pause that covers it
          begins or becomes stricter; since rules 5, 256 MAY_WAIT: accept the market's taker delay
        - `spend`: the most micro-USDC that an IOC or FOK buy may cost, fees included; 0 for no
          limit
        - `group`: order group to join, see ORDER_GROUP_SET; 0 for none
        """
        out = self._begin(commands.TERMS_SIZE, commands.PLACE_WITH_TERMS)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(market))
        write_i64_le(out, client_order_id)
        write_i32_le(out, as_i32(price))
        write_i16_le(out, as_i16(intent))
        write_i16_le(out, as_i16(time_in_force))
        write_i64_le(out, lots)
        write_i64_le(out, expiry_ns)
        write_i64_le(out, accept_by_ns)
        write_i64_le(out, spend)
        write_i32_le(out, as_i32(flags))
        write_i32_le(out, as_i32(group))
        write_i16_le(out, as_i16(self_trade))
        out.write(bytes(6))

    def cancel(self, account: i64, market: i64, order_id: i64, client_order_id: i64) -> None:
        """Write the command CANCEL.

        Cancels an order. Since rules 10, `client_order_id` can be -1, EVEN_IF_WAITING, beside an
        `order_id`: an order in a taker delay then still trades, but its remainder does not rest.

        - `account`: account that the command is for
        - `market`: market of the order or the shares
        - `order_id`: id of the order, or 0 to use `client_order_id`
        - `client_order_id`: used if `order_id` is 0
        """
        out = self._begin(commands.CANCEL_SIZE, commands.CANCEL)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(market))
        write_i64_le(out, order_id)
        write_i64_le(out, client_order_id)

    def reduce(
        self,
        account: i64,
        market: i64,
        order_id: i64,
        client_order_id: i64,
        lots: i64,
    ) -> None:
        """Write the command REDUCE.

        Makes an order smaller.

        - `account`: account that the command is for
        - `market`: market of the order or the shares
        - `order_id`: id of the order, or 0 to use `client_order_id`
        - `client_order_id`: used if `order_id` is 0
        - `lots`: lots to remove; removing all cancels the order. The order's total size must not
          fall below the market's minimum (SIZE_BELOW_MINIMUM)
        """
        out = self._begin(commands.REDUCE_SIZE, commands.REDUCE)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(market))
        write_i64_le(out, order_id)
        write_i64_le(out, client_order_id)
        write_i64_le(out, lots)

    def replace(
        self,
        account: i64,
        market: i64,
        order_id: i64,
        client_order_id: i64,
        price: i64,
        lots: i64,
        new_client_order_id: i64,
        accept_by_ns: i64 = 0,
        expiry_ns: i64 = 0,
    ) -> None:
        """Write the command REPLACE.

        Cancels a resting order and places a new one in one step, with the same intent, time in
        force, flags and group.

        - `account`: account that the command is for
        - `market`: market of the order or the shares
        - `order_id`: id of the order, or 0 to use `client_order_id`
        - `client_order_id`: used if `order_id` is 0
        - `price`: price of the new order, in the terms of the intent; 0 keeps the price
        - `lots`: total size of both orders; 0 keeps the size
        - `new_client_order_id`: above 0, unique among the account's live and recent orders
        - `accept_by_ns`: the old order stays if the log's time is later; 0 for no limit
        - `expiry_ns`: as in PLACE_WITH_TERMS; 0 keeps the expiry of the old order
        """
        out = self._begin(commands.REPLACE_SIZE, commands.REPLACE)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(market))
        write_i64_le(out, order_id)
        write_i64_le(out, client_order_id)
        write_i32_le(out, as_i32(price))
        write_i32_le(out, 0)
        write_i64_le(out, lots)
        write_i64_le(out, accept_by_ns)
        write_i64_le(out, new_client_order_id)
        write_i64_le(out, expiry_ns)

    def cancel_all(self, account: i64, market: i64, event: i64, side: i64) -> None:
        """Write the command CANCEL_ALL.

        Cancels all orders of the account: in one market, in all markets of an event or, if neither
        is named, everywhere.

        - `account`: account that the command is for
        - `market`: market that is meant, or 0
        - `event`: event whose markets are meant, or 0
        - `side`: side of the YES book: 1 BID (buys YES, sells NO), 2 ASK; 0 for both
        """
        out = self._begin(commands.CANCEL_ALL_SIZE, commands.CANCEL_ALL)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(market))
        write_i32_le(out, as_i32(event))
        write_i32_le(out, as_i32(side))

    def order_group(self, kind: i64, account: i64, number: i64) -> None:
        """Write the command whose number is `kind`.

        - ORDER_GROUP_RESET: Sets what the group has filled to 0, so that it takes orders again.
        - ORDER_GROUP_TRIGGER: Triggers the group as if it had reached its limit.

        - `account`: account that the command is for
        - `number`: number of the group, chosen by its owner: 1 to the limit
          `order_groups_per_account`. Since rules 10, a broker adds 2^30, OWNER_IN_PERSON, for the
          owner's page
        """
        assert commands.ORDER_GROUP_RESET <= kind <= commands.ORDER_GROUP_TRIGGER
        out = self._begin(commands.ORDER_GROUP_SIZE, kind)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(number))

    def order_group_set(self, account: i64, number: i64, lots: i64) -> None:
        """Write the command ORDER_GROUP_SET.

        Limits how many lots a group of the account's orders can fill together, as maker and taker,
        within any 15 seconds of the log's time.

        - `account`: account that the command is for
        - `number`: number of the group, chosen by its owner: 1 to the limit
          `order_groups_per_account`. Since rules 10, a broker adds 2^30, OWNER_IN_PERSON, for the
          owner's page
        - `lots`: the limit, up to 10,000,000,000; 0 deletes the group
        """
        out = self._begin(commands.ORDER_GROUP_SET_SIZE, commands.ORDER_GROUP_SET)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(number))
        write_i64_le(out, lots)

    def split(self, account: i64, market: i64, lots: i64) -> None:
        """Write the command SPLIT.

        Turns cash into complete sets: one YES and one NO share for 1 USDC.

        - `account`: account that the command is for
        - `market`: market of the order or the shares
        - `lots`: number of complete sets, in lots
        """
        out = self._begin(commands.SETS_SIZE, commands.SPLIT)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(market))
        write_i64_le(out, lots)

    def merge(self, account: i64, market: i64, lots: i64) -> None:
        """Write the command MERGE.

        Turns complete sets into cash.

        - `account`: account that the command is for
        - `market`: market of the order or the shares
        - `lots`: number of complete sets, in lots
        """
        out = self._begin(commands.SETS_SIZE, commands.MERGE_SETS)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(market))
        write_i64_le(out, lots)

    def redeem(self, account: i64, market: i64) -> None:
        """Write the command REDEEM.

        Turns all shares in a settled market into cash.

        - `account`: account that the command is for
        - `market`: market of the order or the shares
        """
        out = self._begin(commands.REDEEM_SIZE, commands.REDEEM)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(market))

    def parlay_place(
        self,
        account: i64,
        price: i64,
        client_order_id: i64,
        lots: i64,
        accept_by_ns: i64,
        legs: bytes,
    ) -> None:
        """Write the command PARLAY_PLACE.

        Creates a parlay, and rests the account's bid for five seconds; `result` is the parlay's
        number.

        - `account`: account that the command is for
        - `price`: price of the parlay: at least the product of its legs' prices, rounded down
        - `client_order_id`: as in PLACE
        - `lots`: size of the bid; price x lots must be at least 1 USDC
        - `accept_by_ns`: as in PLACE_WITH_TERMS
        - `legs`: 2 to 8 PARLAY_LEG records, followed by zeros
        """
        assert len(legs) == 64
        out = self._begin(commands.PARLAY_PLACE_SIZE, commands.PARLAY_PLACE)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(price))
        write_i64_le(out, client_order_id)
        write_i64_le(out, lots)
        write_i64_le(out, accept_by_ns)
        out.write(legs)

    def parlay_cash_out(
        self,
        account: i64,
        market: i64,
        client_order_id: i64,
        price: i64,
        accept_by_ns: i64,
    ) -> None:
        """Write the command PARLAY_CASH_OUT.

        Offers a whole parlay back to its house for five seconds; `result` is the order's id.

        - `account`: account that the command is for
        - `market`: number of the parlay
        - `client_order_id`: as in PLACE
        - `price`: price of the sale
        - `accept_by_ns`: as in PLACE_WITH_TERMS
        """
        out = self._begin(commands.PARLAY_CASH_OUT_SIZE, commands.PARLAY_CASH_OUT)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(market))
        write_i64_le(out, client_order_id)
        write_i32_le(out, as_i32(price))
        write_i32_le(out, 0)
        write_i64_le(out, accept_by_ns)

    def parlay_accept(self, account: i64, market: i64, order_id: i64, client_order_id: i64) -> None:
        """Write the command PARLAY_ACCEPT.

        Fills a parlay's bid or sale completely, at its price. Only the parlay's house may send it.

        - `account`: account that the command is for
        - `market`: number of the parlay
        - `order_id`: id of the bid or sale
        - `client_order_id`: id of the house's own order, as in PLACE
        """
        out = self._begin(commands.PARLAY_ACCEPT_SIZE, commands.PARLAY_ACCEPT)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(market))
        write_i64_le(out, order_id)
        write_i64_le(out, client_order_id)

    def parlay_decline(
        self,
        account: i64,
        market: i64,
        order_id: i64,
        reason: i64,
        leg: i64,
    ) -> None:
        """Write the command PARLAY_DECLINE.

        Ends a parlay's bid or sale at once, and tells the bettor why. Only the parlay's house may
        send it.

        - `account`: account that the command is for
        - `market`: number of the parlay
        - `order_id`: id of the bid or sale
        - `reason`: a value of `DeclineReason`
        - `leg`: market of the leg that is the cause, or 0
        """
        out = self._begin(commands.PARLAY_DECLINE_SIZE, commands.PARLAY_DECLINE)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(market))
        write_i64_le(out, order_id)
        write_i32_le(out, as_i32(reason))
        write_i32_le(out, as_i32(leg))

    def house_set(self, address: bytes, most_open: i64, schedule: i64) -> None:
        """Write the command HOUSE_SET.

        Names the house, which takes the other side of new parlays; `result` is its account.

        - `address`: address of the house's owner, or of one of its subaccounts
        - `most_open`: the most open parlays, up to the limit `positions_per_account`; 0 allows no
          new ones
        - `schedule`: fee schedule of new parlays; 0 for no fees
        """
        assert len(address) == 20
        out = self._begin(commands.HOUSE_SET_SIZE, commands.HOUSE_SET)
        out.write(address)
        write_i32_le(out, as_i32(most_open))
        write_i32_le(out, as_i32(schedule))
        write_i32_le(out, 0)

    def subaccount_open(self, account: i64, mode: i64) -> None:
        """Write the command SUBACCOUNT_OPEN.

        Opens a subaccount; `result` is the new account.

        - `account`: account of the owner
        - `mode`: a value of `AccountMode`
        """
        out = self._begin(commands.SUBACCOUNT_OPEN_SIZE, commands.SUBACCOUNT_OPEN)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(mode))

    def transfer(self, account: i64, to: i64, amount: i64, number: i64) -> None:
        """Write the command TRANSFER.

        Moves free cash between accounts of one owner.

        - `account`: account that pays
        - `to`: account that receives the money
        - `amount`: amount in micro-USDC
        - `number`: higher than that of the owner's last transfer
        """
        out = self._begin(commands.TRANSFER_SIZE, commands.TRANSFER)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(to))
        write_i64_le(out, amount)
        write_i64_le(out, number)

    def withdraw_request(self, account: i64, amount: i64) -> None:
        """Write the command WITHDRAW_REQUEST.

        Locks free cash until an operator confirms that it was paid out, or rejects the request.

        - `account`: account that the command is for
        - `amount`: amount in micro-USDC, including the fee
        """
        out = self._begin(commands.WITHDRAW_REQUEST_SIZE, commands.WITHDRAW_REQUEST)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, 0)
        write_i64_le(out, amount)

    def withdraw_answer(self, kind: i64, withdrawal: i64) -> None:
        """Write the command whose number is `kind`.

        - WITHDRAW_CONFIRM: Confirms that the money of a withdrawal was paid out.
        - WITHDRAW_REJECT: Rejects a withdrawal.

        - `withdrawal`: number of the withdrawal
        """
        assert commands.WITHDRAW_CONFIRM <= kind <= commands.WITHDRAW_REJECT
        out = self._begin(commands.WITHDRAW_SIZE, kind)
        write_i64_le(out, withdrawal)

    def agent_set(
        self,
        account: i64,
        public_key: bytes,
        order_value: i64,
        spend: i64,
        window_ns: i64,
        exposure: i64,
        expiry_ns: i64,
        rate: i64,
        times_in_force: i64,
        allowed: tuple[int, ...],
    ) -> None:
        """Write the command AGENT_SET.

        Grants a key to an agent, or changes its budget.

        - `account`: account that the command is for
        - `public_key`: Ed25519 key of the agent
        - `order_value`: largest value of an order: price x lots, or the amount that it is for; a
          sale counts at the more expensive side
        - `spend`: the most that its orders may cost within any window: buys with fees, sales at the
          more expensive side
        - `window_ns`: 1 s to 366 days; the agent itself cannot change it
        - `exposure`: the most cash that its open orders may lock
        - `expiry_ns`: time of the log at which the agent ends
        - `rate`: orders a second, 1 to 1,000,000; every other command counts as one, except
          cancels, STOP and AGENT_REVOKE
        - `times_in_force`: bit n allows time in force n
        - `allowed`: 8 entries, i32 each: a market, or an event with bit 30 set; 0 for an unused
          entry. Without entries every market is allowed
        """
        assert len(public_key) == 32
        assert len(allowed) <= 8
        out = self._begin(commands.AGENT_SET_SIZE, commands.AGENT_SET)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, 0)
        out.write(public_key)
        write_i64_le(out, order_value)
        write_i64_le(out, spend)
        write_i64_le(out, window_ns)
        write_i64_le(out, exposure)
        write_i64_le(out, expiry_ns)
        write_i32_le(out, as_i32(rate))
        write_i32_le(out, as_i32(times_in_force))
        for entry in allowed:
            write_i32_le(out, as_i32(entry))
        out.write(bytes(4 * (8 - len(allowed))))

    def agent_revoke(self, account: i64, public_key: bytes) -> None:
        """Write the command AGENT_REVOKE.

        Ends an agent's key.

        - `account`: account that the command is for
        - `public_key`: Ed25519 key of the agent
        """
        assert len(public_key) == 32
        out = self._begin(commands.AGENT_REVOKE_SIZE, commands.AGENT_REVOKE)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, 0)
        out.write(public_key)

    def stop(
        self,
        kind: i64,
        account: i64,
        scope: i64,
        subject: i64,
        reason: i64,
        reference: i64,
    ) -> None:
        """Write the command whose number is `kind`.

        - STOP: The kill switch: cancels the orders of a key, an account, a market or the venue, and
          blocks new risk.
        - STOP_LIFT: Lifts a stop, once the orders that it cancels are closed.

        - `account`: account that the command is for
        - `scope`: a value of `Scope`
        - `subject`: number of the key, account or market; 0 for the venue
        - `reason`: a value of `StopReason`
        - `reference`: any number, for your own records
        """
        assert commands.STOP <= kind <= commands.STOP_LIFT
        out = self._begin(commands.STOP_SIZE, kind)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(scope))
        write_i32_le(out, as_i32(subject))
        write_i32_le(out, as_i32(reason))
        write_i64_le(out, reference)

    def deadline_set(self, account: i64, deadline_ns: i64) -> None:
        """Write the command DEADLINE_SET.

        The dead man's switch: cancels all orders of the account at this time of the log, unless a
        new deadline is set before.

        - `account`: account that the command is for
        - `deadline_ns`: time of the log, at least the limit `deadline_ms` ahead; 0 removes the
          deadline
        """
        out = self._begin(commands.DEADLINE_SET_SIZE, commands.DEADLINE_SET)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, 0)
        write_i64_le(out, deadline_ns)

    def on_disconnect(self, account: i64, scope: i64) -> None:
        """Write the command ON_DISCONNECT.

        Cancel on disconnect: chooses the orders that are cancelled when the client of this session
        is gone for the limit `disconnect_ms`, or when its session is evicted.

        - `account`: account that the command is for
        - `scope`: 0 cancels no orders, 1 those of the KEY, 2 those of the ACCOUNT
        """
        out = self._begin(commands.ON_DISCONNECT_SIZE, commands.ON_DISCONNECT)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(scope))

    def bounds_set(
        self,
        scope: i64,
        subject: i64,
        reduce_only: i64,
        open_orders: i64,
        positions: i64,
        order_lots: i64,
        order_value: i64,
        position_lots: i64,
    ) -> None:
        """Write the command BOUNDS_SET.

        Sets all trading limits of an account or a market at once; 0 is no limit.

        - `scope`: 2 ACCOUNT, 3 MARKET
        - `subject`: number of the account or market
        - `reduce_only`: 1 allows only orders that bring YES less NO closer to 0, open orders
          included
        - `open_orders`: the most open orders; 0 for a market
        - `positions`: the most positions; 0 for a market
        - `order_lots`: largest size of an order
        - `order_value`: largest value of an order: price x lots, or the amount that it is for; a
          sale counts at the more expensive side
        - `position_lots`: largest distance of YES less NO from 0, open orders included
        """
        out = self._begin(commands.BOUNDS_SET_SIZE, commands.BOUNDS_SET)
        write_i32_le(out, as_i32(scope))
        write_i32_le(out, as_i32(subject))
        write_i32_le(out, as_i32(reduce_only))
        write_i32_le(out, as_i32(open_orders))
        write_i32_le(out, as_i32(positions))
        write_i32_le(out, 0)
        write_i64_le(out, order_lots)
        write_i64_le(out, order_value)
        write_i64_le(out, position_lots)

    def approval_set(  # noqa: PLR0913, PLR0917 - the fields of the frame
        self,
        account: i64,
        rights: i64,
        broker: bytes,
        expiry_ns: i64,
        nonce: i64,
        slot: i64,
        own_account: i64,
        amount: i64,
        window_ns: i64,
        order_value: i64,
        spend: i64,
        allowed: tuple[int, ...],
    ) -> None:
        """Write the command APPROVAL_SET.

        Approves a broker with a key of the owner, or changes the approval in that slot; `result` is
        the number of the approval's key.

        - `account`: account that the command is for
        - `rights`: 2 TRADE, or 3 WITHDRAW if the broker may also ask for withdrawals
        - `broker`: Ed25519 key of the broker
        - `expiry_ns`: time of the log at which the approval ends
        - `nonce`: higher than that of the approval in this slot
        - `slot`: 0 to 32,767; the broker names it in the `flags` of its commands
        - `own_account`: 1 if the approval has a subaccount of its own, which is opened with it;
          needs a slot above 0
        - `amount`: micro-USDC that are moved to that subaccount, once
        - `window_ns`: 1 s to 366 days
        - `order_value`: as in AGENT_SET
        - `spend`: as in AGENT_SET; a sale also counts with its largest fee, and not at all in the
          approval's own subaccount
        - `allowed`: as in AGENT_SET
        """
        assert len(broker) == 32
        assert len(allowed) <= 8
        out = self._begin(commands.APPROVAL_SET_SIZE, commands.APPROVAL_SET)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(rights))
        out.write(broker)
        write_i64_le(out, expiry_ns)
        write_i64_le(out, nonce)
        write_i32_le(out, as_i32(slot))
        write_i32_le(out, as_i32(own_account))
        write_i64_le(out, amount)
        write_i64_le(out, window_ns)
        write_i64_le(out, order_value)
        write_i64_le(out, spend)
        for entry in allowed:
            write_i32_le(out, as_i32(entry))
        out.write(bytes(4 * (8 - len(allowed))))

    def approval_end(self, account: i64, key: i64) -> None:
        """Write the command APPROVAL_END.

        Ends an approval: cancels its orders, and returns the cash of its own subaccount.

        - `account`: account that the command is for
        - `key`: number of the approval's key
        """
        out = self._begin(commands.APPROVAL_END_SIZE, commands.APPROVAL_END)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(key))

    def approval_tighten(
        self,
        account: i64,
        key: i64,
        expiry_ns: i64,
        order_value: i64,
        spend: i64,
        allowed: tuple[int, ...],
    ) -> None:
        """Write the command APPROVAL_TIGHTEN.

        Gives an approval limits that allow nothing more than its present ones.

        - `account`: account that the command is for
        - `key`: number of the approval's key
        - `expiry_ns`: as in APPROVAL_SET
        - `order_value`: as in APPROVAL_SET
        - `spend`: as in APPROVAL_SET
        - `allowed`: as in APPROVAL_SET
        """
        assert len(allowed) <= 8
        out = self._begin(commands.APPROVAL_TIGHTEN_SIZE, commands.APPROVAL_TIGHTEN)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(key))
        write_i64_le(out, expiry_ns)
        write_i64_le(out, order_value)
        write_i64_le(out, spend)
        for entry in allowed:
            write_i32_le(out, as_i32(entry))
        out.write(bytes(4 * (8 - len(allowed))))

    def keep_alive(self, account: i64, tag: i64, timeout_ns: i64, unless_running: i64) -> None:
        """Write the command KEEP_ALIVE.

        A heartbeat: cancels the sender's own orders in the account, unless it is repeated in time.

        - `account`: account that the command is for
        - `tag`: 0 covers all of the sender's orders. A broker may name 1 to 999,999, for its orders
          in any slot whose expiry ends with these six digits
        - `timeout_ns`: from the limit `deadline_ms`, or with a tag from one second, to one hour; 0
          removes the deadline
        - `unless_running`: 1 leaves a running deadline as it is; otherwise 0
        """
        out = self._begin(commands.KEEP_ALIVE_SIZE, commands.KEEP_ALIVE)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, as_i32(tag))
        write_i64_le(out, timeout_ns)
        write_i64_le(out, unless_running)

    def rate_set(self, address: bytes, factor: i64) -> None:
        """Write the command RATE_SET.

        Multiplies the rate limit of one owner; `result` is the owner's account.

        - `address`: address of the owner, or of one of its subaccounts
        - `factor`: 1 to 1,000
        """
        assert len(address) == 20
        out = self._begin(commands.RATE_SET_SIZE, commands.RATE_SET)
        out.write(address)
        write_i32_le(out, as_i32(factor))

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
        other outcome. Since rules 9, outcomes that are settled at 0 are left out, except with a
        vault of version 1 or 2.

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

        Turns YES of all outcomes of an exclusive event into 1 USDC a share. It leaves out the same
        outcomes as CONVERT.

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

        Proposes the results of all unsettled markets of an event, or changes nothing. They are
        halted and lose their orders, and close when the result is final; under rules 9, they close
        at once. It replaces proposals and decides disputes, like PROPOSE, DISPUTE and DECIDE. In an
        exclusive event, all windows then end together.

        - `event`: number of the event
        - `last_market`: highest number of its unsettled markets
        - `unsettled`: how many of its markets are not settled; if either field differs, the reply
          is EVENT_CHANGED
        - `voids`: 1 if there is no winner: each market gets 5,000, or the named outcomes of an
          exclusive event share what is left of 10,000; else 0
        - `evidence`: hash of the evidence
        - `winners`: one bit for each unsettled market, the lowest number first: 1 for 10,000, and 0
          for 0. An exclusive event has one winner. Since rules 10, the bits of its void mark the
          outcomes that are out, and get 0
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

    def rules_set(self, version: i64) -> None:
        """Write the command RULES_SET.

        Switches the venue to newer trading rules, from the next log entry on.

        - `version`: the new rules; newer than those in force
        """
        out = self._begin(commands.RULES_SET_SIZE, commands.RULES_SET)
        write_i32_le(out, as_i32(version))
        write_i32_le(out, 0)

    def account_open(self, mode: i64, address: bytes, public_key: bytes) -> None:
        """Write the command ACCOUNT_OPEN.

        Opens an account; `result` is its number.

        - `mode`: a value of `AccountMode`
        - `address`: address of the owner
        - `public_key`: Ed25519 key of the trader
        """
        assert len(address) == 20
        assert len(public_key) == 32
        out = self._begin(commands.ACCOUNT_OPEN_SIZE, commands.ACCOUNT_OPEN)
        write_i32_le(out, as_i32(mode))
        write_i32_le(out, 0)
        out.write(address)
        write_i32_le(out, 0)
        out.write(public_key)

    def deposit(self, account: i64, amount: i64, cursor: i64) -> None:
        """Write the command DEPOSIT.

        Credits a deposit.

        - `account`: account that the command is for
        - `amount`: amount in micro-USDC
        - `cursor`: number of the deposit at this venue, from 1, without gaps
        """
        out = self._begin(commands.DEPOSIT_SIZE, commands.DEPOSIT)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, 0)
        write_i64_le(out, amount)
        write_i64_le(out, cursor)

    def event_create(self, exclusive: i64, name: str) -> None:
        """Write the command EVENT_CREATE.

        Creates an event; `result` is its number.

        - `exclusive`: 0 independent markets; 1 exclusive: one market wins; 2 augmented: exclusive,
          the first market is Other, and others can be named later
        - `name`: the name in UTF-8
        """
        out = self._begin(commands.EVENT_CREATE_SIZE, commands.EVENT_CREATE)
        write_i32_le(out, as_i32(exclusive))
        write_i32_le(out, 0)
        out.write(pad_name(name))

    def market_create(
        self,
        event: i64,
        tick: i64,
        taker_fee_bps: i64,
        maker_fee_bps: i64,
        name: str,
    ) -> None:
        """Write the command MARKET_CREATE.

        Creates a market; `result` is its number.

        - `event`: number of the event
        - `tick`: prices are multiples of the tick, which divides 5,000
        - `taker_fee_bps`: taker fee of a SHAPED schedule, see SCHEDULE_CREATE; up to the venue's
          `fee_bps`
        - `maker_fee_bps`: maker fee, likewise
        - `name`: the name in UTF-8
        """
        out = self._begin(commands.MARKET_CREATE_SIZE, commands.MARKET_CREATE)
        write_i32_le(out, as_i32(event))
        write_i32_le(out, as_i32(tick))
        write_i32_le(out, as_i32(taker_fee_bps))
        write_i32_le(out, as_i32(maker_fee_bps))
        out.write(pad_name(name))

    def event_create_once(self, exclusive: i64, name: str, key: i64) -> None:
        """Write the command EVENT_CREATE_ONCE.

        Creates an event unless one has this key; `result` is its number, and `filled` is 1 if it
        existed.

        - `exclusive`: 0 independent markets; 1 exclusive: one market wins; 2 augmented: exclusive,
          the first market is Other, and others can be named later
        - `name`: the name in UTF-8
        - `key`: above 0; no two events ever have the same. The exchange stores a key of staff
          negated, so staff cannot take a key from others
        """
        out = self._begin(commands.EVENT_CREATE_ONCE_SIZE, commands.EVENT_CREATE_ONCE)
        write_i32_le(out, as_i32(exclusive))
        write_i32_le(out, 0)
        out.write(pad_name(name))
        write_i64_le(out, key)

    def market_create_once(
        self,
        event: i64,
        tick: i64,
        taker_fee_bps: i64,
        maker_fee_bps: i64,
        name: str,
        key: i64,
    ) -> None:
        """Write the command MARKET_CREATE_ONCE.

        Creates a market unless one has this key; `result` is its number, and `filled` is 1 if it
        existed.

        - `event`: number of the event
        - `tick`: prices are multiples of the tick, which divides 5,000
        - `taker_fee_bps`: taker fee of a SHAPED schedule, see SCHEDULE_CREATE; up to the venue's
          `fee_bps`
        - `maker_fee_bps`: maker fee, likewise
        - `name`: the name in UTF-8
        - `key`: above 0; no two markets ever have the same. A key of staff is stored negated
        """
        out = self._begin(commands.MARKET_CREATE_ONCE_SIZE, commands.MARKET_CREATE_ONCE)
        write_i32_le(out, as_i32(event))
        write_i32_le(out, as_i32(tick))
        write_i32_le(out, as_i32(taker_fee_bps))
        write_i32_le(out, as_i32(maker_fee_bps))
        out.write(pad_name(name))
        write_i64_le(out, key)

    def key_grant(self, role: i64, account: i64, public_key: bytes) -> None:
        """Write the command KEY_GRANT.

        Grants a key a role; `result` is the key's number.

        - `role`: a value of `Role`
        - `account`: account of a trader, else 0
        - `public_key`: Ed25519 key
        """
        assert len(public_key) == 32
        out = self._begin(commands.KEY_SIZE, commands.KEY_GRANT)
        write_i32_le(out, as_i32(role))
        write_i32_le(out, as_i32(account))
        out.write(public_key)

    def key_revoke(self, public_key: bytes) -> None:
        """Write the command KEY_REVOKE.

        Ends a key permanently.

        - `public_key`: Ed25519 key
        """
        assert len(public_key) == 32
        out = self._begin(commands.KEY_SIZE, commands.KEY_REVOKE)
        write_i32_le(out, 0)
        write_i32_le(out, 0)
        out.write(public_key)

    def configure(self, limit: i64, value: i64) -> None:
        """Write the command CONFIGURE.

        Changes one of the limits of the venue.

        - `limit`: number of the limit, see limits of the venue in docs/protocol.md
        - `value`: new value of the limit
        """
        out = self._begin(commands.CONFIGURE_SIZE, commands.CONFIGURE)
        write_i32_le(out, as_i32(limit))
        write_i32_le(out, 0)
        write_i64_le(out, value)

    def checkpoint(self) -> None:
        """Write the command CHECKPOINT.

        Makes every node take a snapshot.
        """
        self._begin(commands.CHECKPOINT_SIZE, commands.CHECKPOINT)

    def schedule_create(
        self,
        shape: i64,
        taker_bps: i64,
        maker_bps: i64,
        rebate_bps: i64,
        cap: i64,
    ) -> None:
        """Write the command SCHEDULE_CREATE.

        Creates a fee schedule, or finds an existing one with the same terms.

        - `shape`: 1 SHAPED: bps of price x (1 - price) x size; 2 FLAT: bps of price x size
        - `taker_bps`: taker fee
        - `maker_bps`: maker fee
        - `rebate_bps`: share of the taker's fee that the maker gets, in 1/10,000
        - `cap`: the most that one order pays, 0 for no cap
        """
        out = self._begin(commands.SCHEDULE_CREATE_SIZE, commands.SCHEDULE_CREATE)
        write_i32_le(out, as_i32(shape))
        write_i32_le(out, as_i32(rebate_bps))
        write_i32_le(out, as_i32(taker_bps))
        write_i32_le(out, as_i32(maker_bps))
        write_i64_le(out, cap)

    def schedule_assign(self, market: i64, schedule: i64) -> None:
        """Write the command SCHEDULE_ASSIGN.

        Gives a market a fee schedule, for new orders.

        - `market`: number of the market
        - `schedule`: number of the fee schedule
        """
        out = self._begin(commands.SCHEDULE_ASSIGN_SIZE, commands.SCHEDULE_ASSIGN)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, as_i32(schedule))

    def fee_account_name(self, account: i64) -> None:
        """Write the command FEE_ACCOUNT_NAME.

        Names the account that receives all fees from now on.

        - `account`: account that receives the fees
        """
        out = self._begin(commands.FEE_ACCOUNT_NAME_SIZE, commands.FEE_ACCOUNT_NAME)
        write_i32_le(out, as_i32(account))
        write_i32_le(out, 0)

    def grid_set(
        self,
        market: i64,
        tick: i64,
        edge: i64 = 0,
        edge_tick: i64 = 0,
        min_lots: i64 = 0,
        min_value: i64 = 0,
    ) -> None:
        """Write the command GRID_SET.

        Sets which prices and sizes a market's orders may have.

        - `market`: number of the market
        - `tick`: divides 5,000
        - `edge`: below this price, and above 10,000 less this price, the edge tick applies; a
          multiple of the tick below 5,000, 0 for none
        - `edge_tick`: finer than the tick, which it divides; 0 without an edge
        - `min_lots`: smallest size of an order, and of what an order for an amount can buy at the
          best price; 0 for no minimum. An order group may let an order fill less
        - `min_value`: smallest value of an order that crosses: price x lots at its limit, for a
          sale at the more expensive side; 0 for no minimum
        """
        out = self._begin(commands.GRID_SET_SIZE, commands.GRID_SET)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, as_i32(tick))
        write_i32_le(out, as_i32(edge))
        write_i32_le(out, as_i32(edge_tick))
        write_i64_le(out, min_lots)
        write_i64_le(out, min_value)

    def guards_set(
        self,
        market: i64,
        reference: i64,
        band: i64,
        move: i64,
        window_ns: i64,
        pause_ns: i64,
    ) -> None:
        """Write the command GUARDS_SET.

        Sets the price band and the circuit breaker of a market together; 0 turns a guard off.

        - `market`: number of the market
        - `reference`: reference price; 0 keeps it, or takes the price of the last fill if there is
          none
        - `band`: price band: orders further than this from the reference are rejected
        - `move`: circuit breaker: the market halts before a fill that moves the price further than
          this within the window
        - `window_ns`: 8 ns to 30 days; it moves on in steps of an eighth
        - `pause_ns`: length of the halt, 1 ns to 30 days
        """
        out = self._begin(commands.GUARDS_SET_SIZE, commands.GUARDS_SET)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, as_i32(reference))
        write_i32_le(out, as_i32(band))
        write_i32_le(out, as_i32(move))
        write_i64_le(out, window_ns)
        write_i64_le(out, pause_ns)

    def protect(self, operators: i64) -> None:
        """Write the command PROTECT.

        Protects the exchange permanently, or changes its quorum of operators. That many operators
        must send it.

        - `operators`: how many operators must agree: at least 2, and fewer than there are
        """
        out = self._begin(commands.PROTECT_SIZE, commands.PROTECT)
        write_i32_le(out, as_i32(operators))
        write_i32_le(out, 0)

    def votes_withdraw(self) -> None:
        """Write the command VOTES_WITHDRAW.

        Withdraws all votes of the sender that wait for other operators.
        """
        self._begin(commands.VOTES_WITHDRAW_SIZE, commands.VOTES_WITHDRAW)

    def withdrawal_terms_set(self, minimum: i64, fee: i64, per_day: i64) -> None:
        """Write the command WITHDRAWAL_TERMS_SET.

        Sets the minimum, the fee and the daily limit of withdrawals. Open requests keep their fee,
        and exits are exempt.

        - `minimum`: smallest request in micro-USDC, unless it is for all cash of the owner; at most
          100 USDC
        - `fee`: micro-USDC that are taken off each request; at most 10 USDC
        - `per_day`: requests of one owner in a day (UTC), at most 100,000; 0 for no limit
        """
        out = self._begin(commands.WITHDRAWAL_TERMS_SET_SIZE, commands.WITHDRAWAL_TERMS_SET)
        write_i64_le(out, minimum)
        write_i64_le(out, fee)
        write_i64_le(out, per_day)

    def late_limit_set(self, amount: i64) -> None:
        """Write the command LATE_LIMIT_SET.

        Sets the value of late fills and cancels that a node confirms without a person.

        - `amount`: micro-USDC in any 24 hours; 0 at first
        """
        out = self._begin(commands.LATE_LIMIT_SET_SIZE, commands.LATE_LIMIT_SET)
        write_i64_le(out, amount)

    def signatures_require(self) -> None:
        """Write the command SIGNATURES_REQUIRE.

        Requires a signature on every write permanently, from the next log entry on. The exchange
        must be protected.
        """
        self._begin(commands.SIGNATURES_REQUIRE_SIZE, commands.SIGNATURES_REQUIRE)

    def vault_bind(
        self,
        chain_id: i64,
        vault: bytes,
        fee_owner: bytes,
        version: i64 = 0,
        revision: i64 = 0,
    ) -> None:
        """Write the command VAULT_BIND.

        Binds the venue to its vault contract.

        - `chain_id`: chain of the vault
        - `vault`: address of the vault
        - `fee_owner`: fee owner's address, with which the vault was deployed
        - `version`: version of the vault's contract, 0 to learn it from BATCH_SIGN. Read from rules
          3 on
        - `revision`: revision of that version of the contract, 0 to learn it from BATCH_SIGN. Read
          from rules 9 on
        """
        assert len(vault) == 20
        assert len(fee_owner) == 20
        out = self._begin(vault_commands.VAULT_BIND_SIZE, vault_commands.VAULT_BIND)
        write_i64_le(out, chain_id)
        out.write(vault)
        write_i32_le(out, as_i32(revision))
        out.write(fee_owner)
        write_i32_le(out, as_i32(version))

    def inbox_seen(
        self,
        index: i64,
        kind: i64,
        holder: i64,
        owner: bytes,
        value: bytes,
        entry_hash: bytes,
    ) -> None:
        """Write the command INBOX_SEEN.

        A replica reports an entry of the vault's inbox, as its own chain node shows it.

        - `index`: one of the 64 after the last processed entry
        - `kind`: a value of `EntryKind`
        - `holder`: number of the vault account
        - `owner`: address of its owner
        - `value`: as the vault emitted it, big-endian: micro-USDC, an Ed25519 key, or 0
        - `entry_hash`: hash of this entry and all before it
        """
        assert len(owner) == 20
        assert len(value) == 32
        assert len(entry_hash) == 32
        out = self._begin(vault_commands.INBOX_SEEN_SIZE, vault_commands.INBOX_SEEN)
        write_i64_le(out, index)
        write_i32_le(out, as_i32(kind))
        write_i32_le(out, as_i32(holder))
        out.write(owner)
        write_i32_le(out, 0)
        out.write(value)
        out.write(entry_hash)

    def batch_sign(
        self,
        sequence: i64,
        digest: bytes,
        signature: bytes,
        vault_version: i64 = 0,
        vault_revision: i64 = 0,
    ) -> None:
        """Write the command BATCH_SIGN.

        A replica signs a batch.

        - `sequence`: sequence of the batch
        - `digest`: EIP-712 digest of the batch's header
        - `signature`: r, s, v
        - `vault_version`: version of the vault's contract, 0 if unknown. Read from rules 2 on
        - `vault_revision`: revision of the vault's contract, 0 if it does not say. Read from rules
          9 on
        """
        assert len(digest) == 32
        assert len(signature) == 65
        out = self._begin(vault_commands.BATCH_SIGN_SIZE, vault_commands.BATCH_SIGN)
        write_i64_le(out, sequence)
        out.write(digest)
        out.write(signature)
        out.write(bytes(1))
        write_i16_le(out, as_i16(vault_revision))
        write_i32_le(out, as_i32(vault_version))

    def vault_seen(self, posted: i64, safe: i64, final: i64) -> None:
        """Write the command VAULT_SEEN.

        A replica reports the sequence of the vault's last batch at three depths of its own chain.

        - `posted`: last batch in the latest block
        - `safe`: last batch in the safe block
        - `final`: last batch in the finalized block
        """
        out = self._begin(vault_commands.VAULT_SEEN_SIZE, vault_commands.VAULT_SEEN)
        write_i64_le(out, posted)
        write_i64_le(out, safe)
        write_i64_le(out, final)

    def staff_appoint(self, public_key: bytes, name: str) -> None:
        """Write the command STAFF_APPOINT.

        Gives a person's key the role STAFF; `result` is the key's number. KEY_REVOKE ends it.

        - `public_key`: Ed25519 key
        - `name`: the person's name in UTF-8
        """
        assert len(public_key) == 32
        out = self._begin(commands.STAFF_APPOINT_SIZE, commands.STAFF_APPOINT)
        out.write(public_key)
        out.write(pad_name(name))

    def staff_limits_set(self, collateral: i64, maker_budget: i64) -> None:
        """Write the command STAFF_LIMITS_SET.

        Sets what all staff together may do in any 24 hours. Both limits are 0 at first.

        - `collateral`: micro-USDC of collateral in the markets whose results they give; an
          exclusive event counts with all its collateral, for each elimination and for its winner
        - `maker_budget`: micro-USDC of liquidity that they give with MAKER_FUND
        """
        out = self._begin(commands.STAFF_LIMITS_SET_SIZE, commands.STAFF_LIMITS_SET)
        write_i64_le(out, collateral)
        write_i64_le(out, maker_budget)

    def maker_set(self, address: bytes) -> None:
        """Write the command MAKER_SET.

        Names the wallet of the exchange's own market maker, which follows MAKER_FUND and
        MAKER_PAUSE.

        - `address`: address of the wallet; it needs no account yet
        """
        assert len(address) == 20
        out = self._begin(commands.MAKER_SET_SIZE, commands.MAKER_SET)
        out.write(address)
        write_i32_le(out, 0)

    def maker_fund(self, market: i64, price: i64, liquidity: i64) -> None:
        """Write the command MAKER_FUND.

        Sets once where the exchange's maker starts in a market, and the most that it may lose
        there. No money moves.

        - `market`: a market that has not closed
        - `price`: starting price of YES, 1 to 9,999
        - `liquidity`: the most that the maker may lose, in micro-USDC
        """
        out = self._begin(commands.MAKER_FUND_SIZE, commands.MAKER_FUND)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, as_i32(price))
        write_i64_le(out, liquidity)

    def maker_pause(self, event: i64, market: i64, paused: i64) -> None:
        """Write the command MAKER_PAUSE.

        Takes the exchange's maker out of markets and cancels its orders there, or lets it quote
        again.

        - `event`: number of the event
        - `market`: one of its markets, or 0 for all; in an exclusive event it always covers all
        - `paused`: 1 takes the maker out, and 0 lets it quote
        """
        out = self._begin(commands.MAKER_PAUSE_SIZE, commands.MAKER_PAUSE)
        write_i32_le(out, as_i32(event))
        write_i32_le(out, as_i32(market))
        write_i32_le(out, as_i32(paused))
        write_i32_le(out, 0)

    def markets_propose(
        self,
        event: i64,
        price: i64,
        evidence: bytes,
        markets: bytes,
        withdrawn: bytes,
    ) -> None:
        """Write the command MARKETS_PROPOSE.

        Proposes one price for some markets of an event, while the others go on. Each is halted and
        loses its orders, and closes when its result is final; under rules 9, an independent market
        closes at once. In an exclusive event, that eliminates outcomes, and two named ones must
        remain.

        - `event`: number of the event
        - `price`: price of YES; 0 in an exclusive event
        - `evidence`: hash of the evidence
        - `markets`: up to 40 markets, each an i32, in rising order and filled with zeros
        - `withdrawn`: likewise up to 12 eliminated outcomes whose result is not final; they lose
          it, and trade again unless they have closed, which only an event of staff allows
        """
        assert len(evidence) == 32
        assert len(markets) == 160
        assert len(withdrawn) == 48
        out = self._begin(commands.MARKETS_PROPOSE_SIZE, commands.MARKETS_PROPOSE)
        write_i32_le(out, as_i32(event))
        write_i32_le(out, as_i32(price))
        out.write(evidence)
        out.write(markets)
        out.write(withdrawn)

    def event_clarify(self, event: i64, market: i64, text_hash: bytes) -> None:
        """Write the command EVENT_CLARIFY.

        Adds a dated note to the rules. Markets that trade are halted, their orders are cancelled,
        and the exchange's maker is paused. An event may have 32 notes.

        - `event`: number of the event
        - `market`: the market that the note is about, or 0 for all; in an exclusive event, all are
          halted
        - `text_hash`: SHA-256 of the note's text
        """
        assert len(text_hash) == 32
        out = self._begin(commands.EVENT_CLARIFY_SIZE, commands.EVENT_CLARIFY)
        write_i32_le(out, as_i32(event))
        write_i32_le(out, as_i32(market))
        out.write(text_hash)

    def event_reopen(self, event: i64) -> None:
        """Write the command EVENT_REOPEN.

        Opens every halted market of an event that has no proposed result. `result` is their number.
        Since rules 10, it is rejected while a vote for a result waits in the event.

        - `event`: number of the event
        """
        out = self._begin(commands.EVENT_REOPEN_SIZE, commands.EVENT_REOPEN)
        write_i32_le(out, as_i32(event))
        write_i32_le(out, 0)

    def event_times(
        self,
        event: i64,
        last_market: i64,
        closes_at_ns: i64,
        starts_at_ns: i64,
    ) -> None:
        """Write the command EVENT_TIMES.

        Moves the close and the game's start of every market of an event that has not closed, or of
        none.

        - `event`: number of the event
        - `last_market`: as in EVENT_CLOSE
        - `closes_at_ns`: as in MARKET_TIMES
        - `starts_at_ns`: as in MARKET_TIMES
        """
        out = self._begin(commands.EVENT_TIMES_SIZE, commands.EVENT_TIMES)
        write_i32_le(out, as_i32(event))
        write_i32_le(out, as_i32(last_market))
        write_i64_le(out, closes_at_ns)
        write_i64_le(out, starts_at_ns)

    def outcome_add(self, market: i64, name: str) -> None:
        """Write the command OUTCOME_ADD.

        Names a placeholder, like OUTCOME_NAME, and opens it.

        - `market`: number of the market
        - `name`: the name in UTF-8
        """
        out = self._begin(commands.OUTCOME_NAME_SIZE, commands.OUTCOME_ADD)
        write_i32_le(out, as_i32(market))
        write_i32_le(out, 0)
        out.write(pad_name(name))

    def event_halt(self, event: i64, market: i64) -> None:
        """Write the command EVENT_HALT.

        Halts the named markets of an event that have not closed, until a command opens them. That
        includes those that a timer or a circuit breaker would open. An auction loses its orders.

        - `event`: number of the event
        - `market`: the one market to halt, or 0 for all
        """
        out = self._begin(commands.EVENT_HALT_SIZE, commands.EVENT_HALT)
        write_i32_le(out, as_i32(event))
        write_i32_le(out, as_i32(market))

    def results_withdraw(self, event: i64, evidence: bytes, markets: bytes) -> None:
        """Write the command RESULTS_WITHDRAW.

        Deletes results that are proposed or disputed. Their markets stay halted, or closed if they
        have closed. If operators send it, resolvers and staff have no more say about a closed one.

        - `event`: number of the event
        - `evidence`: hash of the reason
        - `markets`: as in MARKETS_PROPOSE, or none for all that have a result. In an exclusive
          event, only eliminations may remain
        """
        assert len(evidence) == 32
        assert len(markets) == 160
        out = self._begin(commands.RESULTS_WITHDRAW_SIZE, commands.RESULTS_WITHDRAW)
        write_i32_le(out, as_i32(event))
        write_i32_le(out, 0)
        out.write(evidence)
        out.write(markets)

    def vote_end(self, vote: i64, command_id: i64) -> None:
        """Write the command VOTE_END.

        Withdraws one vote of the sender. With another person's vote, it refuses a result or a note
        that the sender could confirm, which ends all votes for it. Staff cannot end an operator's
        vote.

        - `vote`: number of the vote
        - `command_id`: id of its command, as in the reply VOTES_MISSING
        """
        out = self._begin(commands.VOTE_END_SIZE, commands.VOTE_END)
        write_i64_le(out, vote)
        write_i64_le(out, command_id)

    def event_step(self, parts: bytes) -> None:
        """Write the command EVENT_STEP.

        Executes 2 to 4 commands as one vote, such as the results of a match and of its lines: all
        of them, or none. Each is about another event, except that an independent event may have
        several MARKETS_PROPOSE for different markets, and an EVENT_HALT.

        - `parts`: for each command, a byte with its type, a byte with a length, and its body
          without the zeros at its end; then zeros. The types are EVENT_PROPOSE, MARKETS_PROPOSE,
          RESULTS_WITHDRAW, EVENT_CLOSE, EVENT_CLARIFY, EVENT_REOPEN, EVENT_TIMES and EVENT_HALT
        """
        assert len(parts) == 256
        out = self._begin(commands.EVENT_STEP_SIZE, commands.EVENT_STEP)
        out.write(parts)
