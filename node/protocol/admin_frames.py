# Generated from node/schema/commands/administration.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Encodes an operator's commands that create and configure things."""

from librt.strings import write_i32_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands
from quorumbook.node.protocol.frame_buffer import as_i32
from quorumbook.node.protocol.names import pad_name
from quorumbook.node.protocol.owner_frames import OwnerFrames


class AdminFrames(OwnerFrames):
    """Writes these commands for `CommandFrames`, which inherits them."""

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
        - `key`: above 0; no two events ever have the same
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
        - `key`: above 0; no two markets ever have the same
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
