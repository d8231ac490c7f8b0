# Generated from node/schema/commands/accounts.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Encodes the commands about transfers, agents, trading limits, kill switches and disconnects."""

from typing import Final

from librt.strings import write_i32_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands
from quorumbook.node.protocol.frame_buffer import as_i32
from quorumbook.node.protocol.lifecycle_frames import LifecycleFrames

AGENT_ENTRIES: Final = 8


class OwnerFrames(LifecycleFrames):
    """Writes these commands for `CommandFrames`, which inherits them."""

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
