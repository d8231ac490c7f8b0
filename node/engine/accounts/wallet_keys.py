"""Wallet keys: the wallet that owns an account registers keys for it, with rights and an expiry.

The wallet's signature is not verified here. The leader verifies it before the command enters the
log. Once signatures are required, the venue does too: see `authority.signed_writes`.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, rights, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import ADDRESS_SIZE, CLUSTER_ID_SIZE, PUBLIC_KEY_SIZE
from quorumbook.node.engine.accounts import keys
from quorumbook.node.engine.accounts.agents import has_all_keys
from quorumbook.node.engine.accounts.sessions import delete_key, evict
from quorumbook.node.engine.records.account import Account, owner_of
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.restrictions import KillSwitch
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.timer import KEY_EXPIRY
from quorumbook.node.engine.risk.kill_switch import remove_kill_switch, was_operators
from quorumbook.node.engine.risk.order_purge import purge_key
from quorumbook.node.engine.risk.work_quotas import charge_key_replacement
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.owner_agents import granted_by
from quorumbook.node.engine.state.state import State


def register(state: State, frame: bytes, offset: i64) -> Code:
    """Execute a key registration that an owner has signed.

    The answer is an event with all its fields.
    """
    code = check_registration(state, frame, offset)
    if code is Code.OK:
        take_nonce(state, frame, offset)
        code = charge_for_slot(state, frame, offset)
    key: i64 = 0
    if code is Code.OK:
        key = change_rights(state, frame, offset)
    state.writer.registration_answer(key, code.value, frame, offset)
    return code


def check_registration(state: State, frame: bytes, offset: i64) -> Code:
    """Check a key registration that an owner has signed."""
    owner = owner_in(state, frame, offset)
    key = key_in(state, frame, offset)
    wanted = i32_at(frame, offset + layout.REGISTER_RIGHTS)
    # Revoking a revoked key again removes what still occupies its slot. Perhaps nobody else can.
    is_ended = key is not None and key.revoked != 0
    if is_ended and (wanted != rights.REVOKED or not keeps_slot(state, key)):
        return Code.KEY_REVOKED
    if owner is not None:
        code = check_key(state, owner, key, account_in(state, owner, frame, offset), wanted)
        if code is not Code.OK:
            return code
    if wanted < rights.REVOKED or wanted > rights.WITHDRAW:
        return Code.RIGHTS_INVALID
    if not is_for_this_venue(state, frame, offset):
        return Code.DOMAIN_INVALID
    expiry_ns = read_i64_le(frame, offset + layout.REGISTER_EXPIRY)
    if wanted != rights.REVOKED and expiry_ns <= state.stamp_ns:
        return Code.REGISTRATION_EXPIRED
    if owner is None:
        return Code.UNKNOWN_ACCOUNT
    if wanted == rights.REVOKED:
        return Code.OK  # The largest number must not keep a wallet from ending a stolen key.
    last: i64 = 0 if owner.wallet is None else owner.wallet.nonce
    return Code.OK if read_i64_le(frame, offset + layout.REGISTER_NONCE) > last else Code.NONCE_USED


def take_nonce(state: State, frame: bytes, offset: i64) -> None:
    """Store the nonce, so that this registration and all earlier ones can never be used again."""
    owner = owner_in(state, frame, offset)
    assert owner is not None
    wallet = state.wallet_of(owner)
    state.touch(wallet.page)
    wallet.nonce = max(wallet.nonce, read_i64_le(frame, offset + layout.REGISTER_NONCE))


def charge_for_slot(state: State, frame: bytes, offset: i64) -> Code:
    """Charge the owner's quota, or make it wait, if the key needs the slot of an ended one."""
    owner = owner_in(state, frame, offset)
    assert owner is not None
    wanted = i32_at(frame, offset + layout.REGISTER_RIGHTS)
    key = key_in(state, frame, offset)
    if wanted == rights.REVOKED or not needs_slot(state, registered_by(owner), key):
        return Code.OK
    return Code.OK if charge_key_replacement(state, owner.number) == 0 else Code.RATE_EXCEEDED


def registered_by(owner: Account) -> list[Key]:
    """Return the keys that an owner's wallet has registered."""
    return [] if owner.wallet is None else owner.wallet.keys


def check_key(
    state: State, owner: Account, key: Key | None, account: Account | None, wanted: i64
) -> Code:
    """Check that the key belongs to the owner or to nobody, and that there is room for it."""
    if account is None:
        return Code.NOT_PERMITTED
    if wanted == rights.REVOKED:
        is_its = key is not None and state.owner(key.account) is owner
        return Code.OK if is_its else Code.UNKNOWN_KEY
    if key is not None and (key.account != account.number or key.agent is not None):
        return Code.KEY_EXISTS
    if key is not None and key.rights != 0:
        return Code.OK
    registered = registered_by(owner)
    kept = count_kept(registered)
    most: i64 = state.limits[limits.WALLET_KEYS_PER_OWNER]
    is_full = key is None and has_all_keys(state) and kept == len(registered)
    return Code.TOO_MANY_KEYS if kept >= most or is_full else Code.OK


def is_registered(state: State, frame: bytes, offset: i64) -> bool:
    """Return whether this is the owner's latest registration, which is already in effect."""
    owner = owner_in(state, frame, offset)
    key = key_in(state, frame, offset)
    if owner is None or owner.wallet is None or key is None:
        return False
    wanted = i32_at(frame, offset + layout.REGISTER_RIGHTS)
    if key.revoked != 0:
        return wanted == rights.REVOKED and state.owner(key.account) is owner
    if read_i64_le(frame, offset + layout.REGISTER_NONCE) != owner.wallet.nonce:
        return False
    return (
        wanted == key.rights
        and read_i64_le(frame, offset + layout.REGISTER_EXPIRY) == key.expiry_ns
    )


def is_for_this_venue(state: State, frame: bytes, offset: i64) -> bool:
    """Return whether a registration was signed for this cluster, and for its vault if any."""
    start = offset + layout.REGISTER_CLUSTER_ID
    if frame[start : start + CLUSTER_ID_SIZE] != state.cluster_id:
        return False
    chain_id = read_i64_le(frame, offset + layout.REGISTER_CHAIN_ID)
    start = offset + layout.REGISTER_VAULT
    address = frame[start : start + ADDRESS_SIZE]
    vault = state.vault
    if vault is None:
        return chain_id == 0 and address == b"\x00" * ADDRESS_SIZE
    return chain_id == vault.chain_id and address == vault.address


def owner_in(state: State, frame: bytes, offset: i64) -> Account | None:
    """Return the account of the address that has signed.

    Nobody can sign for a subaccount's address.
    """
    start = offset + layout.REGISTER_OWNER
    account = state.accounts_by_address.get(frame[start : start + ADDRESS_SIZE])
    return None if account is None or owner_of(account) is not None else account


def key_in(state: State, frame: bytes, offset: i64) -> Key | None:
    """Return the key that a registration is about, if the venue knows it."""
    start = offset + layout.REGISTER_PUBLIC_KEY
    return state.keys_by_public.get(frame[start : start + PUBLIC_KEY_SIZE])


def account_in(state: State, owner: Account, frame: bytes, offset: i64) -> Account | None:
    """Return the account that the key is for: the owner's, its subaccount, or None."""
    number = i32_at(frame, offset + layout.REGISTER_ACCOUNT)
    if number == 0:
        return owner
    return state.account(number) if state.owner(number) is owner else None


def change_rights(state: State, frame: bytes, offset: i64) -> i64:
    """Give a key the rights that were signed, or revoke it; return its number."""
    owner = owner_in(state, frame, offset)
    assert owner is not None
    wallet = state.wallet_of(owner)
    wanted = i32_at(frame, offset + layout.REGISTER_RIGHTS)
    key = key_in(state, frame, offset)
    if wanted == rights.REVOKED:
        assert key is not None
        stop = own_stop(state, key)
        if stop is not None:
            remove_kill_switch(state, stop, stop.reason, 0, stop.reference)
        if key.revoked != 0:
            purge_key(state, key, terms.CLOSE_BY_KEY_STOP)
        else:
            keys.revoke(state, key)
        return key.number
    if key is None or key.rights == 0:
        make_room(state, wallet.keys, key)
        if key is None:
            key = make_key(state, owner, frame, offset)
        wallet.keys.append(key)
    state.touch(key.page)
    key.rights = wanted
    key.expiry_ns = read_i64_le(frame, offset + layout.REGISTER_EXPIRY)
    state.timers.set(KEY_EXPIRY, key.number, key.expiry_ns)
    if wanted == rights.READ:
        stop_trading(state, key)
    return key.number


def keeps_slot(state: State, key: Key | None) -> bool:
    """Return whether a key has anything that its wallet could take away."""
    return key is not None and (key.has_orders or own_stop(state, key) is not None)


def own_stop(state: State, key: Key) -> KillSwitch | None:
    """Return a key's kill switch, unless an operator has activated it."""
    stop = key.kill_switch
    return None if stop is None or was_operators(state, stop) else stop


def stop_trading(state: State, key: Key) -> None:
    """Close the sessions of a key that may now only read, and revoke its agents."""
    while len(key.sessions) > 0:
        evict(state, key.sessions[0])
    for agent in granted_by(state, key):
        if agent.revoked == 0:
            keys.revoke(state, agent)


def make_key(state: State, owner: Account, frame: bytes, offset: i64) -> Key:
    """Create the key that was signed for as a trader's key."""
    account = account_in(state, owner, frame, offset)
    assert account is not None
    start = offset + layout.REGISTER_PUBLIC_KEY
    public_key = frame[start : start + PUBLIC_KEY_SIZE]
    key = state.keys[keys.grant(state, terms.TRADER, account.number, public_key)]
    assert key is not None
    return key


def needs_slot(state: State, registered: list[Key], key: Key | None) -> bool:
    """Return whether a key can get rights only in the slot of an ended key."""
    if key is not None and key.rights != 0:
        return False
    most: i64 = state.limits[limits.WALLET_KEYS_PER_OWNER]
    return len(registered) >= most or (key is None and has_all_keys(state))


def make_room(state: State, registered: list[Key], key: Key | None) -> None:
    """Delete the owner's oldest ended key if there is no other room for one more."""
    if not needs_slot(state, registered, key):
        return
    oldest: Key | None = None
    for candidate in registered:
        if has_ended(candidate) and (oldest is None or candidate.number < oldest.number):
            oldest = candidate
    require(oldest is not None, "no key of a wallet gives its place back")
    assert oldest is not None
    registered.remove(oldest)
    delete_ended(state, oldest)


def delete_ended(state: State, key: Key) -> None:
    """Delete an ended key, also as the granter of its agents."""
    for ended in granted_by(state, key):
        agent = ended.agent
        assert agent is not None
        state.touch(agent.page)
        agent.granter = None
    delete_key(state, key)


def count_kept(registered: list[Key]) -> i64:
    """Return how many keys keep their place."""
    kept: i64 = 0
    for key in registered:
        if not has_ended(key):
            kept += 1
    return kept


def has_ended(key: Key) -> bool:
    """Return whether a key has ended and no open order or kill switch refers to it."""
    return key.revoked != 0 and not key.has_orders and key.kill_switch is None


def expire_on_time(state: State, number: i64) -> None:
    """Expire a key at its time. Its orders stay, unless it is an approval."""
    key = state.key(number)
    require(key is not None, "a key expires that is forgotten")
    assert key is not None
    keys.revoke(state, key)
