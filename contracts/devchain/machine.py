"""What runs contracts: py-evm's rules of Cancun over a state that lives in memory."""

from typing import Final, NamedTuple, cast

from eth.abc import ComputationAPI, SignedTransactionAPI, StateAPI
from eth.db.atomic import AtomicDB
from eth.vm.execution_context import ExecutionContext
from eth.vm.forks.cancun import CancunVM
from eth.vm.forks.cancun.state import CancunState
from eth.vm.forks.cancun.transactions import CancunTransactionBuilder
from eth.vm.message import Message
from eth_typing import Address, BlockNumber, Hash32
from eth_utils.exceptions import ValidationError
from trie.constants import BLANK_NODE_HASH

GAS_LIMIT: Final = 32_000_000
"""Of a block and so of a transaction: what Arbitrum lets one use."""
_NOWHERE: Final = Address(bytes(20))
_OUTCOMES_KEPT: Final = 64
_ESTIMATE_SPARE: Final = 10
"""A tenth more than was used: a call hands on 63 of 64 parts of its gas only."""


class Log(NamedTuple):
    """What a contract said."""

    address: bytes
    topics: tuple[int, ...]
    data: bytes


class Outcome(NamedTuple):
    """What came of a transaction or a call."""

    succeeded: bool
    gas_used: int
    output: bytes
    """What was returned, or the data of the revert."""
    created: bytes
    """The address of the contract that was made, or nothing."""
    logs: tuple[Log, ...]


class Surroundings(NamedTuple):
    """What a contract can ask of its block."""

    number: int
    seconds: int
    base_fee: int


class Call(NamedTuple):
    """A message that costs nobody anything and changes nothing."""

    sender: bytes
    to: bytes
    data: bytes
    value: int
    gas: int


class Trace(NamedTuple):
    """A call, and the calls that it has made. `to` is empty where a contract was created."""

    sender: bytes
    to: bytes
    data: bytes
    calls: tuple[Trace, ...]


class _Context(ExecutionContext):
    """Notes whether code has read something that changes from block to block."""

    was_read = False

    def __getattribute__(self, name: str) -> object:
        if name in {"timestamp", "block_number", "base_fee_per_gas"}:
            self.was_read = True
        return super().__getattribute__(name)


class Machine:
    """Executes against any state there ever was, by its root."""

    def __init__(self, chain_id: int) -> None:
        self.chain_id: Final = chain_id
        self._database: Final = AtomicDB()
        self._outcomes: Final[dict[tuple[bytes, Call], Outcome]] = {}
        """Of calls that depend only on the state. Programs repeat them in every empty block."""

    def begin(self, balances: dict[bytes, int]) -> bytes:
        """Return the root of a state in which these accounts have so many wei."""
        state = self._state(Hash32(BLANK_NODE_HASH), Surroundings(0, 0, 0))
        for owner, wei in balances.items():
            state.set_balance(Address(owner), wei)
        return _kept(state)

    def execute(
        self, root: bytes, where: Surroundings, transactions: list[SignedTransactionAPI]
    ) -> tuple[bytes, list[Outcome | None]]:
        """Apply transactions in order; return the new root, and what came of each.

        None for one that cannot be in this block, which changes nothing.
        """
        state = self._state(root, where)
        outcomes = [self._apply(state, transaction) for transaction in transactions]
        return _kept(state), outcomes

    def trace(
        self, root: bytes, where: Surroundings, transactions: list[SignedTransactionAPI]
    ) -> Trace:
        """Apply transactions in order, keep nothing, and return the calls of the last one."""
        state = self._state(root, where)
        for transaction in transactions[:-1]:
            self._apply(state, transaction)
        state.lock_changes()
        return _traced(state.apply_transaction(transactions[-1]))

    def call(self, root: bytes, where: Surroundings, call: Call) -> Outcome:
        """Return what a call would give; no fee is taken, and nothing is kept."""
        if (root, call) in self._outcomes:
            return self._outcomes[root, call]
        state = self._state(root, where)
        outcome = self._call(state, call)
        if len(self._outcomes) >= _OUTCOMES_KEPT:
            self._outcomes.clear()
        if not cast("_Context", state.execution_context).was_read:
            self._outcomes[root, call] = outcome
        return outcome

    def _call(self, state: StateAPI, call: Call) -> Outcome:
        context = state.get_transaction_context_class()(gas_price=0, origin=Address(call.sender))
        intrinsic = CancunTransactionBuilder.new_unsigned_dynamic_fee_transaction(
            self.chain_id, 0, 0, 0, call.gas, Address(call.to), call.value, call.data, ()
        ).intrinsic_gas
        made = b"" if call.to else bytes([0xFF]) * 20
        message = Message(
            gas=max(0, call.gas - intrinsic),
            to=Address(call.to),
            sender=Address(call.sender),
            value=call.value,
            data=call.data if call.to else b"",
            code=state.get_code(Address(call.to)) if call.to else call.data,
            create_address=Address(made or call.to),  # whose storage it is, in both cases
        )
        rules = state.computation_class
        run = rules.apply_message if call.to else rules.apply_create_message
        result = run(state, message, context)
        used = intrinsic + message.gas - result.get_gas_remaining()
        return Outcome(result.is_success, used, result.output, made, ())

    def estimate(self, root: bytes, where: Surroundings, call: Call) -> Outcome:
        """Return the same with as much gas as a transaction should be given."""
        outcome = self.call(root, where, call)
        return outcome._replace(
            gas_used=min(GAS_LIMIT, outcome.gas_used + outcome.gas_used // _ESTIMATE_SPARE)
        )

    def balance(self, root: bytes, owner: bytes) -> int:
        """Return an account's wei."""
        return self._at(root).get_balance(Address(owner))

    def nonce(self, root: bytes, owner: bytes) -> int:
        """Return how many transactions of an account were executed."""
        return self._at(root).get_nonce(Address(owner))

    def code(self, root: bytes, contract: bytes) -> bytes:
        """Return a contract's code."""
        return self._at(root).get_code(Address(contract))

    def storage(self, root: bytes, contract: bytes, slot: int) -> int:
        """Return one word of a contract's storage."""
        return self._at(root).get_storage(Address(contract), slot)

    def _apply(self, state: StateAPI, transaction: SignedTransactionAPI) -> Outcome | None:
        state.lock_changes()
        try:
            result = state.apply_transaction(transaction)
        except ValidationError:
            return None
        made = result.msg.storage_address if result.msg.is_create else None
        logs = tuple(Log(*entry) for entry in result.get_log_entries())
        used = CancunVM.finalize_gas_used(transaction, result)
        return Outcome(result.is_success, used, result.output, made or b"", logs)

    def _at(self, root: bytes) -> StateAPI:
        return self._state(root, Surroundings(0, 0, 0))

    def _state(self, root: bytes, where: Surroundings) -> StateAPI:
        context = _Context(
            coinbase=_NOWHERE,
            timestamp=where.seconds,
            block_number=BlockNumber(where.number),
            difficulty=0,
            mix_hash=Hash32(bytes(32)),
            gas_limit=GAS_LIMIT,
            prev_hashes=(),
            chain_id=self.chain_id,
            base_fee_per_gas=where.base_fee,
            excess_blob_gas=0,
        )
        return CancunState(self._database, context, Hash32(root))


def _traced(run: ComputationAPI) -> Trace:
    message = run.msg
    data = message.code if message.is_create else message.data_as_bytes
    return Trace(message.sender, message.to, data, tuple(map(_traced, run.children)))


def _kept(state: StateAPI) -> bytes:
    root = state.make_state_root()
    state.persist()
    return root
