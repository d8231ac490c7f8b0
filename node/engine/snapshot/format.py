"""The size of each kind of record in a snapshot."""

from quorumbook.node.domain import limits, records, vault_records
from quorumbook.node.domain.genesis import newer_rules

RECORD_SIZES: dict[int, int] = {
    records.VENUE: records.VENUE_LIMITS + 8 * limits.LIMIT_COUNT,
    records.TREASURY: records.TREASURY_SIZE,
    records.EVENT: records.EVENT_SIZE,
    records.MARKET: records.MARKET_SIZE,
    records.ACCOUNT: records.ACCOUNT_SIZE,
    records.POSITION: records.POSITION_SIZE,
    records.ORDER: records.ORDER_SIZE,
    records.KEY: records.KEY_SIZE,
    records.SESSION: records.SESSION_SIZE,
    records.WINDOW: records.STORED_SIZE,
    records.SWEEP: records.SWEEP_SIZE,
    records.TIMER: records.TIMER_SIZE,
    records.GROUP: records.GROUP_SIZE,
    records.SCHEDULE: records.SCHEDULE_SIZE,
    records.RULES: records.RULES_SIZE,
    records.WATCH: records.WATCH_SIZE,
    records.KINSHIP: records.KINSHIP_SIZE,
    records.WITHDRAWAL: records.WITHDRAWAL_SIZE,
    records.CONDUCT: records.CONDUCT_SIZE,
    records.AGENT: records.AGENT_SIZE,
    records.BOUNDS: records.BOUNDS_SIZE,
    records.STOP: records.STOP_SIZE,
    records.RECENT_IDS: records.RECENT_IDS_SIZE,
    records.PAGE_MOVE: records.PAGE_MOVE_SIZE,
    records.WALLET: records.WALLET_SIZE,
    records.PROTECTION: records.PROTECTION_SIZE,
    records.SIGNING: records.SIGNING_SIZE,
    records.TAKER_DELAY: records.TAKER_DELAY_SIZE,
    records.WAITING_ORDER: records.WAITING_SIZE,
    records.DELAY_RESULT: records.RESULT_SIZE,
    records.ARRIVAL: records.ARRIVAL_SIZE,
    records.ALLOCATION: records.ALLOCATION_SIZE,
    records.LATE_LIMIT: records.LATE_LIMIT_SIZE,
    records.WINDOW_CLOCK: records.WINDOW_CLOCK_SIZE,
    vault_records.SETTLERS: vault_records.SETTLERS_SIZE,
    records.HOUSE: records.HOUSE_SIZE,
    records.PARLAY: records.PARLAY_SIZE,
    records.HEARTBEAT: records.HEARTBEAT_SIZE,
    records.HANDOVER: records.HANDOVER_SIZE,
    records.LONG_VOTE: records.LONG_VOTE_SIZE,
    records.VOTE: records.VOTE_SIZE,
    records.STAFF: records.STAFF_SIZE,
    records.STAFF_NAME: records.STAFF_NAME_SIZE,
    records.STAFF_MARKET: records.STAFF_MARKET_SIZE,
    records.STAFF_ACT: records.STAFF_ACT_SIZE,
    records.FUNDING: records.FUNDING_SIZE,
    records.NOTE: records.NOTE_SIZE,
    records.WITHDRAWAL_TERMS: records.WITHDRAWAL_TERMS_SIZE,
    records.WITHDRAWAL_FEE: records.WITHDRAWAL_FEE_SIZE,
    records.WITHDRAWAL_COUNT: records.WITHDRAWAL_COUNT_SIZE,
    records.APPROVAL: records.APPROVAL_SIZE,
    records.TIMES: records.TIMES_SIZE,
    records.PAUSE: records.PAUSE_SIZE,
    records.RESOLUTION: records.RESOLUTION_SIZE,
    records.TERMS: records.TERMS_SIZE,
    records.EVENT_KEY: records.EVENT_KEY_SIZE,
    records.ARCHIVE: records.ARCHIVE_SIZE,
    records.ARCHIVED_EVENT: records.ARCHIVED_EVENT_SIZE,
    records.ARCHIVED_MARKET: records.ARCHIVED_MARKET_SIZE,
    vault_records.VAULT: vault_records.VAULT_SIZE,
    vault_records.HOLDER: vault_records.HOLDER_SIZE,
    vault_records.LANE: vault_records.LANE_SIZE,
    vault_records.POOL: vault_records.POOL_SIZE,
    vault_records.BATCH: vault_records.BATCH_SIZE,
    vault_records.PAYLOAD: vault_records.PAYLOAD_SIZE,
    vault_records.SIGNATURE: vault_records.SIGNATURE_SIZE,
    vault_records.REPLICA: vault_records.REPLICA_SIZE,
    vault_records.SIGHTING: vault_records.SIGHTING_SIZE,
    vault_records.PIECES: vault_records.PIECES_SIZE,
    vault_records.PIECE: vault_records.PIECE_SIZE,
    vault_records.FALLBACK: vault_records.FALLBACK_SIZE,
    vault_records.REVISION: vault_records.REVISION_SIZE,
}


class NewerRulesError(Exception):
    """The snapshot was written under rules that this program does not know."""

    def __init__(self, version: int) -> None:
        """Name their version."""
        super().__init__(newer_rules(version))
        self.version = version


class SnapshotError(Exception):
    """The pages of a snapshot contradict each other, or their layout."""
