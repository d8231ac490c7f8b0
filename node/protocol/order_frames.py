# Generated from node/schema/commands/orders.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Encodes the commands about orders and shares."""

from librt.strings import write_i16_le, write_i32_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands
from quorumbook.node.protocol.frame_buffer import as_i16, as_i32
from quorumbook.node.protocol.parlay_frames import ParlayFrames


class OrderFrames(ParlayFrames):
    """Writes these commands for `CommandFrames`, which inherits them."""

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

        Cancels an order.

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
          `order_groups_per_account`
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
          `order_groups_per_account`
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
