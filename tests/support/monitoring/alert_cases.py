"""For each alert, series that raise it and later clear it.

Every case has ten healthy minutes, forty with the fault, and forty after the repair.
"""

from typing import Final

HEALTHY_AT: Final = "9m"
FAULTY_AT: Final = "49m"
REPAIRED_AT: Final = "1h29m"
_MINUTES: Final = (10, 40, 40)
_SAMPLES_A_MINUTE: Final = 4

Case = dict[str, str]
"""Values of each series, in the notation of `promtool test rules`."""

_NODE: Final = 'cluster="c",instance="node-1",job="quorumbook"'
_SETTLER: Final = 'cluster="c",instance="settler-1",job="quorumbook-settler"'
_WEBHOOKS: Final = 'instance="webhooks-1",job="quorumbook-history"'
_RECORDER: Final = 'instance="recorder-1",job="quorumbook-history"'
_SCHEDULER: Final = 'instance="scheduler-1",job="quorumbook-scheduler"'
_RESOLVER: Final = 'instance="resolver-1",job="quorumbook-resolver"'
_MAKER: Final = 'instance="maker",job="quorumbook-maker"'
_CLAIMER: Final = 'instance="claimer",job="quorumbook-claimer"'
_GRANTER: Final = 'instance="granter",job="quorumbook-granter"'
_PAYER: Final = 'instance="payer",job="quorumbook-payer"'
_BACKUP: Final = 'instance="backup-1",job="quorumbook-backup"'
_WEB: Final = 'instance="web-1",job="quorumbook-web"'
_MACHINE: Final = 'instance="machine-1",job="quorumbook-machine"'
_DAY: Final = 86_400


def gauge(healthy: float | str, faulty: float | str) -> str:
    """Return a value that is wrong while the fault lasts; "_" means that there is none."""
    return " ".join(
        f"{value}x{minutes * _SAMPLES_A_MINUTE - 1}"
        for value, minutes in zip((healthy, faulty, healthy), _MINUTES, strict=True)
    )


def counter(healthy: int, faulty: int) -> str:
    """Return a counter with these increases per 15 seconds, while healthy and while faulty."""
    parts, value = [], 0
    for step, minutes in zip((healthy, faulty, healthy), _MINUTES, strict=True):
        samples = minutes * _SAMPLES_A_MINUTE
        parts.append(f"{value}+{step}x{samples - 1}")
        value += step * samples
    return " ".join(parts)


def histogram(name: str, labels: str, fast: str, slow: str) -> Case:
    """Return a histogram whose values move from the bucket `fast` to the bucket `slow`."""
    return {
        f'{name}_bucket{{{labels},le="{fast}"}}': counter(100, 80),
        f'{name}_bucket{{{labels},le="{slow}"}}': counter(100, 100),
        f'{name}_bucket{{{labels},le="+Inf"}}': counter(100, 100),
    }


CASES: Final[dict[str, Case]] = {
    "QuorumbookNoLeader": {
        f"quorumbook_is_leader{{{_NODE}}}": gauge(1, "_"),
        'quorumbook_is_leader{cluster="c",instance="node-2",job="quorumbook"}': gauge(0, 0),
        'quorumbook_is_leader{cluster="other",instance="node-1",job="quorumbook"}': gauge(1, 1),
    },
    "QuorumbookStatesDiffer": {f"quorumbook_diverged_peers{{{_NODE}}}": gauge(0, 1)},
    "QuorumbookNodeCannotConfirm": {
        f'quorumbook_statement_blocked{{{_NODE},reason="late_entry"}}': gauge(0, 1),
        f'quorumbook_statement_blocked{{{_NODE},reason="no_key"}}': gauge(0, 0),
        f"quorumbook_confirmations_required{{{_NODE}}}": gauge(1, 1),
    },
    "QuorumbookNodeDown": {'up{instance="node-1",job="quorumbook"}': gauge(1, 0)},
    "QuorumbookNodeRestarts": {f"process_start_time_seconds{{{_NODE}}}": counter(0, 15)},
    "QuorumbookNodeIsolated": {
        f"quorumbook_leader{{{_NODE}}}": gauge(2, 0),
        'quorumbook_is_leader{cluster="c",instance="node-2",job="quorumbook"}': gauge(1, 1),
    },
    "QuorumbookNodeLags": {f'quorumbook_peer_lag_entries{{{_NODE},peer="3"}}': gauge(4, 101)},
    "QuorumbookNodeMakesNoProgress": {f"quorumbook_making_progress{{{_NODE}}}": gauge(1, 0)},
    "QuorumbookTradingStandsStill": {
        f"quorumbook_standstill_seconds{{{_NODE}}}": gauge(0, 3),
        f"quorumbook_is_leader{{{_NODE}}}": gauge(1, 1),
    },
    "QuorumbookTradingStopped": {
        f'quorumbook_trading_restricted{{{_NODE},restriction="halted"}}': gauge(0, 1),
        f'quorumbook_trading_restricted{{{_NODE},restriction="post_only"}}': gauge(1, 0),
        f"quorumbook_is_leader{{{_NODE}}}": gauge(1, 1),
    },
    "QuorumbookResultsDelayed": {
        f"quorumbook_results_delayed_seconds_total{{{_NODE}}}": counter(0, 8)
    },
    "QuorumbookProgramStuck": {f"quorumbook_program_stuck{{{_SETTLER}}}": gauge(0, 1)},
    "QuorumbookNodeRecovers": {f"quorumbook_recovering{{{_NODE}}}": gauge(0, 1)},
    "QuorumbookFrequentElections": {f"quorumbook_elections_total{{{_NODE}}}": counter(0, 1)},
    "QuorumbookMemberChangeStuck": {
        f"quorumbook_members_changing{{{_NODE}}}": gauge(0, 1),
        f"quorumbook_is_leader{{{_NODE}}}": gauge(1, 1),
    },
    "QuorumbookPeersRefused": {
        f'quorumbook_peer_refusals_total{{{_NODE},kind="members"}}': counter(0, 1)
    },
    "QuorumbookCertificateEnds": {
        f'quorumbook_certificate_end_seconds{{{_NODE},file="peers.pem"}}': gauge(
            40 * _DAY, 20 * _DAY
        )
    },
    "QuorumbookCertificateEndsThisWeek": {
        f'quorumbook_certificate_end_seconds{{{_NODE},file="peers.pem"}}': gauge(
            20 * _DAY, 6 * _DAY
        )
    },
    "QuorumbookClockWrong": {f"quorumbook_clock_offset_seconds{{{_NODE}}}": gauge(0.01, -0.2)},
    "QuorumbookLogTimeWrong": {f"quorumbook_log_time_offset_seconds{{{_NODE}}}": gauge(0.01, -1.5)},
    "QuorumbookDiskFillsUp": {f"quorumbook_disk_free_bytes{{{_NODE}}}": gauge(50e9, 9e9)},
    "QuorumbookDiskFull": {f"quorumbook_disk_free_bytes{{{_NODE}}}": gauge(9e9, 1.5e9)},
    "QuorumbookNoSnapshots": {f"quorumbook_journal_bytes{{{_NODE}}}": gauge(128e6, 2e9)},
    "QuorumbookSlowDisk": histogram(
        "quorumbook_fsync_seconds", _NODE, "0.008388607", "0.067108863"
    ),
    "QuorumbookCommandsSlow": histogram(
        "quorumbook_stage_seconds", f'{_NODE},stage="total"', "0.016777215", "1.073741823"
    ),
    "QuorumbookCommandsWait": {f"quorumbook_pending_bytes{{{_NODE}}}": gauge(1e6, 9e6)},
    "QuorumbookLongPauses": histogram(
        "quorumbook_checkpoint_pause_seconds", _NODE, "0.002097151", "0.004194303"
    ),
    "QuorumbookClientsRefused": {
        f'quorumbook_refusals_total{{{_NODE},code="TOO_MANY_CONNECTIONS"}}': counter(0, 1),
    },
    "QuorumbookConnectionsNearlyFull": {
        f"quorumbook_connections{{{_NODE}}}": gauge(800, 950),
        f"quorumbook_connections_max{{{_NODE}}}": gauge(1_000, 1_000),
    },
    "QuorumbookLimitNearlyUsed": {
        f'quorumbook_limit_used{{{_NODE},limit="keys"}}': gauge(799, 800),
        f'quorumbook_limit{{{_NODE},limit="keys"}}': gauge(1_000, 1_000),
        f'quorumbook_limit_used{{{_NODE},limit="markets"}}': gauge(900, 900),
        f'quorumbook_limit{{{_NODE},limit="markets"}}': gauge(2_000, 2_000),
    },
    "QuorumbookFewOpenFiles": {
        f"process_open_fds{{{_NODE}}}": gauge(800, 950),
        f"process_max_fds{{{_NODE}}}": gauge(1_000, 1_000),
    },
    "QuorumbookVaultAttacked": {
        f'quorumbook_settler_alarm{{{_SETTLER},alarm="foreign_batch"}}': gauge(1, 1),
        'quorumbook_settler_alarm{cluster="c",instance="settler-2",alarm="other_batch"}': gauge(
            0, 1
        ),
    },
    "QuorumbookUnannouncedKeys": {
        f'quorumbook_settler_alarm{{{_SETTLER},alarm="unannounced_keys"}}': gauge(0, 1)
    },
    "QuorumbookVaultAuditFails": {'quorumbook_vault_audit_alarm{alarm="wrong_root"}': gauge(0, 1)},
    "QuorumbookVaultNotAudited": {"quorumbook_vault_audit_up_to_date": gauge(1, 0)},
    "QuorumbookSettlerAlarm": {
        f'quorumbook_settler_alarm{{{_SETTLER},alarm="no_signer"}}': gauge(0, 1)
    },
    "QuorumbookSettlerDown": {'up{instance="settler-1",job="quorumbook-settler"}': gauge(1, 0)},
    "QuorumbookNoSettler": {
        'up{instance="settler-1",job="quorumbook-settler"}': gauge(1, 0),
        'up{instance="settler-2",job="quorumbook-settler"}': gauge(0, 0),
    },
    "QuorumbookBatchWaits": {
        f"quorumbook_settler_batch_waiting_seconds{{{_SETTLER}}}": gauge(30, 700)
    },
    "QuorumbookBatchesUnsigned": {
        f'quorumbook_settler_batch{{{_SETTLER},step="signed"}}': gauge(10, 20),
        f'quorumbook_settler_batch{{{_SETTLER},step="posted"}}': gauge(9, 10),
    },
    "QuorumbookGasExpensive": {
        f"quorumbook_settler_gas_price_wei{{{_SETTLER}}}": gauge(2e7, 6e10),
        f"quorumbook_settler_gas_price_max_wei{{{_SETTLER}}}": gauge(1e11, 1e11),
    },
    "QuorumbookGasLow": {f"quorumbook_settler_gas_days_left{{{_SETTLER}}}": gauge(5, 2)},
    "QuorumbookFastDepositsSuspended": {
        f"quorumbook_settler_fast_deposits_suspended{{{_SETTLER}}}": gauge(0, 1)
    },
    "QuorumbookDepositsStuck": {
        f"quorumbook_settler_deposit_waiting_seconds{{{_SETTLER}}}": gauge(1_200, 4_000)
    },
    "QuorumbookProvidersDiffer": {f"quorumbook_chain_provider_differs{{{_WEB}}}": gauge(0, 1)},
    "QuorumbookProviderFails": {
        f"quorumbook_chain_provider_failing{{{_WEB}}}": gauge(0, 1),
        f"quorumbook_chain_provider_calls_total{{{_WEB}}}": counter(5, 1),
    },
    "QuorumbookChainUnanswered": {
        f'quorumbook_settler_unanswered_total{{{_SETTLER},duty="watch"}}': counter(0, 1)
    },
    "QuorumbookWebUnavailable": {
        f"up{{{_WEB}}}": gauge(1, 0),
        f"quorumbook_web_ready{{{_WEB}}}": gauge(1, "_"),
        'up{instance="web-2",job="quorumbook-web"}': gauge(1, 1),
        'quorumbook_web_ready{instance="web-2",job="quorumbook-web"}': gauge(0, 0),
    },
    "QuorumbookWebDown": {f"up{{{_WEB}}}": gauge(1, 0)},
    "QuorumbookWebCheckFails": {f'quorumbook_web_check_ok{{{_WEB},check="copy"}}': gauge(1, 0)},
    "QuorumbookWebClockWrong": {f"quorumbook_web_clock_offset_seconds{{{_WEB}}}": gauge(1, -120)},
    "QuorumbookWebOverloaded": {f'quorumbook_web_check_ok{{{_WEB},check="capacity"}}': gauge(1, 0)},
    "QuorumbookWebWithoutDatabase": {
        f'quorumbook_web_check_ok{{{_WEB},check="database"}}': gauge(1, 0)
    },
    "QuorumbookWebErrors": {
        f'quorumbook_web_requests_total{{{_WEB},status="200"}}': counter(500, 500),
        f'quorumbook_web_requests_total{{{_WEB},status="503"}}': counter(1, 50),
    },
    "QuorumbookOrdersSlow": {
        f'quorumbook_web_order_answers_total{{{_WEB},slowed_by="none"}}': counter(500, 500),
        f'quorumbook_web_order_answers_total{{{_WEB},slowed_by="own_share"}}': counter(900, 900),
        f'quorumbook_web_order_answers_total{{{_WEB},slowed_by="nodes"}}': counter(5, 50),
    },
    "QuorumbookAgentServerFails": {
        'up{instance="agents",job="quorumbook-agent"}': gauge(1, 1),
        'quorumbook_agent_server_ready{instance="agents",job="quorumbook-agent"}': gauge(1, 0),
    },
    "QuorumbookWebNearLimit": {
        f'quorumbook_web_used{{{_WEB},resource="books"}}': gauge(100, 4_900),
        f'quorumbook_web_limit{{{_WEB},resource="books"}}': gauge(5_000, 5_000),
    },
    "QuorumbookSchedulerFails": {
        f"up{{{_SCHEDULER}}}": gauge(1, 1),
        f"quorumbook_scheduler_healthy{{{_SCHEDULER}}}": gauge(1, 0),
    },
    "QuorumbookMarketChanged": {
        f'quorumbook_scheduler_changed_lately{{{_SCHEDULER},series="btc"}}': gauge(0, 1)
    },
    "QuorumbookPeriodMissed": {
        f'quorumbook_scheduler_missed_lately{{{_SCHEDULER},series="btc"}}': gauge(0, 1)
    },
    "QuorumbookHistoryBehind": {
        f"quorumbook_history_lag_seconds{{{_RECORDER}}}": gauge(0, 90),
        'quorumbook_history_lag_seconds{instance="standby",job="quorumbook-history"}': gauge(
            9_999, 9_999
        ),
    },
    "QuorumbookResolverDown": {f"quorumbook_resolver_ready{{{_RESOLVER}}}": gauge(1, 0)},
    "QuorumbookSourceFails": {f"quorumbook_resolver_failing_markets{{{_RESOLVER}}}": gauge(0, 2)},
    "QuorumbookResultLate": {
        f"quorumbook_resolver_waiting_seconds{{{_RESOLVER}}}": gauge(1_200, 2_000),
        # This resolver restarts shortly before HEALTHY_AT, and needs 90 seconds for its markets.
        'quorumbook_resolver_waiting_seconds{instance="restarts",job="quorumbook-resolver"}': (
            "0x31 3000x5 0x321"
        ),
    },
    "QuorumbookResultContested": {
        f"quorumbook_resolver_contested_markets{{{_RESOLVER}}}": gauge(0, 1)
    },
    "QuorumbookClaimerDown": {f"quorumbook_claimer_ready{{{_CLAIMER}}}": gauge(1, 0)},
    "QuorumbookClaimBudgetLow": {
        f"quorumbook_claimer_claims_left{{{_CLAIMER}}}": gauge(2_500, 2_500),
        f"quorumbook_claimer_claims_open{{{_CLAIMER}}}": gauge(2_500, 2_501),
        f"quorumbook_claimer_spent_eth{{{_CLAIMER}}}": gauge(0.0039, 0.0039),
        f"quorumbook_claimer_budget_eth{{{_CLAIMER}}}": gauge(0.005, 0.005),
    },
    "QuorumbookRelayBudgetLow": {f"quorumbook_claimer_relays_left{{{_CLAIMER}}}": gauge(20, 19)},
    "QuorumbookClaimsLate": {f"quorumbook_claimer_late_seconds{{{_CLAIMER}}}": gauge(0, 900)},
    "QuorumbookRewardsFailing": {f"quorumbook_payer_ready{{{_PAYER}}}": gauge(1, 0)},
    "QuorumbookGrantsFailing": {f"quorumbook_granter_ready{{{_GRANTER}}}": gauge(1, 0)},
    "QuorumbookBackupFailing": {f"quorumbook_backup_ready{{{_BACKUP}}}": gauge(1, 0)},
    "QuorumbookBackupMissing": {
        f"quorumbook_backup_newest_timestamp_seconds{{{_BACKUP}}}": gauge(-_DAY, -_DAY),
        f"quorumbook_backup_period_seconds{{{_BACKUP}}}": gauge(_DAY, _DAY // 2),
    },
    "QuorumbookBackupExpiryFailing": {
        f"quorumbook_backup_expiry_failing{{{_BACKUP}}}": gauge(0, 1)
    },
    "QuorumbookBackupUntried": {
        f"quorumbook_backup_untried_seconds{{{_BACKUP}}}": gauge(_DAY, 3 * _DAY)
    },
    "Watchdog": {},
    "QuorumbookNotificationsFail": {
        'alertmanager_notifications_failed_total{integration="slack"}': counter(0, 1)
    },
    "QuorumbookServerDown": {
        f'quorumbook_machine_server_up{{server="caddy",{_MACHINE}}}': gauge(1, 0)
    },
    "QuorumbookSiteCertificateEnds": {
        f"quorumbook_machine_site_certificate_seconds{{{_MACHINE}}}": gauge(11 * _DAY, 9 * _DAY)
    },
    "QuorumbookMachineDown": {f"up{{{_MACHINE}}}": gauge(1, 0)},
    "QuorumbookMachineOutOfDate": {
        f"quorumbook_machine_settings_timestamp_seconds{{{_MACHINE}}}": gauge(2, 1),
        'quorumbook_machine_settings_timestamp_seconds{instance="machine-2"}': gauge(2, 2),
    },
    "QuorumbookMachineDiskFillsUp": {
        f"quorumbook_machine_disk_free_bytes{{{_MACHINE}}}": gauge(21, 19),
        f"quorumbook_machine_disk_size_bytes{{{_MACHINE}}}": gauge(100, 100),
    },
    "QuorumbookMachineDiskFull": {
        f"quorumbook_machine_disk_free_bytes{{{_MACHINE}}}": gauge(6, 4),
        f"quorumbook_machine_disk_size_bytes{{{_MACHINE}}}": gauge(100, 100),
    },
    "QuorumbookDumpMissing": {
        f"quorumbook_machine_dump_age_seconds{{{_MACHINE}}}": gauge(7 * _DAY, 9 * _DAY)
    },
    "QuorumbookDatabaseWithoutPrimary": {
        f"quorumbook_machine_database_primary{{{_MACHINE}}}": gauge(1, 0)
    },
    "QuorumbookStandbyBehind": {
        f"quorumbook_machine_standby_lag_seconds{{{_MACHINE}}}": gauge(50, 70)
    },
    "QuorumbookDatabaseUnwatched": {
        f"quorumbook_machine_database_watched{{{_MACHINE}}}": gauge(1, 0)
    },
    "QuorumbookMakerDown": {f"up{{{_MAKER}}}": gauge(1, 0)},
    "QuorumbookMakerRejected": {f"quorumbook_maker_hindered_markets{{{_MAKER}}}": gauge(0, 3)},
    "QuorumbookOddsCreditsLow": {
        f'quorumbook_maker_odds_credits_left{{{_MAKER},table="football"}}': gauge(500, 20)
    },
    "QuorumbookLeagueWithoutOdds": {
        f'quorumbook_maker_league_without_odds{{{_MAKER},league="football PL"}}': gauge(0, 1)
    },
    "QuorumbookHouseFailing": {f"quorumbook_maker_house_failing{{{_MAKER}}}": gauge(0, 1)},
    "QuorumbookHouseNearlyFull": {
        f"quorumbook_maker_house_used_ratio{{{_MAKER}}}": gauge(0.7, 0.9)
    },
    "QuorumbookHistoryStopped": {f"quorumbook_history_recording{{{_RECORDER}}}": gauge(1, 0)},
    "QuorumbookHistoryGap": {f"quorumbook_history_gap{{{_RECORDER}}}": gauge(0, 1)},
    "QuorumbookHistoryDaysMissing": {f"quorumbook_history_day_failing{{{_RECORDER}}}": gauge(0, 1)},
    "QuorumbookHistoryNotExported": {
        f"quorumbook_history_exporter_lag_seconds{{{_RECORDER}}}": gauge(1, 90)
    },
    "QuorumbookWebhooksBehind": {
        f'quorumbook_webhooks_lag_seconds{{{_WEBHOOKS},receiver="backend"}}': gauge(1, 400)
    },
    "QuorumbookDeskFails": {
        'quorumbook_desk_healthy{instance="desk-1",job="quorumbook-desk"}': gauge(1, 0)
    },
    "QuorumbookWebhooksStopped": {f"quorumbook_webhooks_healthy{{{_WEBHOOKS}}}": gauge(1, 0)},
    "QuorumbookHistoryUnpublished": {
        f"quorumbook_history_publisher_lag_seconds{{{_RECORDER}}}": gauge(1, 90)
    },
}
