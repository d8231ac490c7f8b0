# Generated from node/schema/commands/parlays.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Encodes the commands about parlays."""

from librt.strings import write_i32_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands
from quorumbook.node.protocol.admin_frames import AdminFrames
from quorumbook.node.protocol.frame_buffer import as_i32


class ParlayFrames(AdminFrames):
    """Writes these commands for `CommandFrames`, which inherits them."""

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
