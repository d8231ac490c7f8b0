"""The dashboards for Grafana: which queries they show, and in which units."""

from typing import Final, NamedTuple

CLUSTER: Final = 'cluster=~"$cluster"'
"""The selection at the top of a dashboard."""
_RATE: Final = "$__rate_interval"
_NODES: Final = "{{instance}}"


class Query(NamedTuple):
    """PromQL, and how its series are called."""

    expression: str
    legend: str = _NODES
    has_exemplars: bool = False
    """Whether Grafana shows links to traces beside it."""


class Panel(NamedTuple):
    """One picture: lines over time, or a single figure if `is_figure`."""

    title: str
    unit: str
    queries: tuple[Query, ...]
    description: str = ""
    is_figure: bool = False


class Dashboard(NamedTuple):
    """A page of panels. `clusters_of` is the metric whose clusters can be chosen; "" for none."""

    name: str
    panels: tuple[Panel, ...]
    clusters_of: str = "quorumbook_term"


def _rate(metric: str, more: str = "") -> str:
    return f"rate({metric}{{{CLUSTER}{more}}}[{_RATE}])"


def _quantile(part: float, metric: str, by: str, more: str = "") -> str:
    series = f"sum by ({by}, le) ({_rate(f'{metric}_bucket', more)})"
    return f"histogram_quantile({part}, {series})"


def _gauge(metric: str, more: str = "") -> str:
    return f"{metric}{{{CLUSTER}{more}}}"


_COMMANDS: Final = Panel(
    "Commands",
    "ops",
    (Query(f"max by (cluster) ({_rate('quorumbook_commands_applied_total')})", "{{cluster}}"),),
    "Every node executes every command, so this is the highest of their rates.",
)
_TOTAL: Final = ',stage="total"'
_LATENCY: Final = Panel(
    "Latency on the leader",
    "s",
    tuple(
        Query(
            _quantile(part, "quorumbook_stage_seconds", "cluster", _TOTAL), name, has_exemplars=True
        )
        for part, name in ((0.5, "median"), (0.99, "p99"), (0.999, "p99.9"))
    ),
    "From the first byte of the oldest command in a log entry until all its replies are written.",
)

_CLUSTER_PAGE: Final = Dashboard(
    "Cluster",
    (
        Panel("Leader", "none", (Query(f"max({_gauge('quorumbook_leader')})"),), is_figure=True),
        Panel(
            "Nodes that answer",
            "none",
            (Query(f"count({_gauge('quorumbook_term')})"),),
            is_figure=True,
        ),
        Panel(
            "Alerts",
            "none",
            (Query('count(ALERTS{alertname=~"Quorumbook.*",alertstate="firing"}) or vector(0)'),),
            "Of all clusters.",
            is_figure=True,
        ),
        _COMMANDS,
        _LATENCY,
        Panel(
            "Entries behind the leader",
            "none",
            (Query(_gauge("quorumbook_peer_lag_entries"), "node {{peer}}"),),
        ),
        Panel(
            "Elections", "none", (Query(f"increase({_gauge('quorumbook_elections_total')}[5m])"),)
        ),
        Panel(
            "Connections between nodes that were refused",
            "ops",
            (Query(_rate("quorumbook_peer_refusals_total"), "{{instance}}: {{kind}}"),),
        ),
        Panel(
            "Clock, compared with the other nodes",
            "s",
            (Query(_gauge("quorumbook_clock_offset_seconds")),),
        ),
        Panel(
            "Certificates end in",
            "s",
            (
                Query(
                    f"{_gauge('quorumbook_certificate_end_seconds')} - time()",
                    "{{instance}}: {{file}}",
                ),
            ),
        ),
    ),
)

_TRADING_PAGE: Final = Dashboard(
    "Trading",
    (
        _COMMANDS,
        _LATENCY,
        Panel(
            "Latency by stage, p99",
            "s",
            (Query(_quantile(0.99, "quorumbook_stage_seconds", "cluster, stage"), "{{stage}}"),),
            "waiting: at the gateway. quorum: until a majority has it. apply: in the engine.",
        ),
        Panel(
            "Commands in a log entry",
            "none",
            (
                Query(_quantile(0.5, "quorumbook_group_commands", "cluster"), "median"),
                Query(_quantile(0.99, "quorumbook_group_commands", "cluster"), "p99"),
            ),
        ),
        Panel(
            "Rejected by the rules",
            "ops",
            (
                Query(
                    f"topk(8, max by (code) ({_rate('quorumbook_rejections_total')}) > 0)",
                    "{{code}}",
                ),
            ),
        ),
        Panel(
            "Refused by the gateway",
            "ops",
            (
                Query(
                    f"topk(8, sum by (code) ({_rate('quorumbook_refusals_total')}) > 0)",
                    "{{code}}",
                ),
            ),
        ),
        Panel(
            "Resting orders",
            "none",
            (Query(f"max by (cluster) ({_gauge('quorumbook_open_orders')})", "{{cluster}}"),),
        ),
        Panel("Client connections", "none", (Query(_gauge("quorumbook_connections")),)),
        Panel("Commands that wait", "bytes", (Query(_gauge("quorumbook_pending_bytes")),)),
        Panel("Sent to clients", "Bps", (Query(_rate("quorumbook_sent_bytes_total")),)),
    ),
)

_SETTLEMENT_PAGE: Final = Dashboard(
    "Settlement",
    (
        Panel(
            "Alarms",
            "none",
            (Query(f"sum({_gauge('quorumbook_settler_alarm')})"),),
            is_figure=True,
        ),
        Panel(
            "A signed batch waits for",
            "s",
            (Query(f"max({_gauge('quorumbook_settler_batch_waiting_seconds')})"),),
            is_figure=True,
        ),
        Panel(
            "Owed to users",
            "none",
            (Query(f"max({_gauge('quorumbook_settler_owed_micro_usdc')}) / 1e6", "USDC"),),
            is_figure=True,
        ),
        Panel(
            "Last batch, by step",
            "none",
            (Query(f"max by (step) ({_gauge('quorumbook_settler_batch')})", "{{step}}"),),
        ),
        Panel(
            "Alarms by settler",
            "none",
            (Query(f"{_gauge('quorumbook_settler_alarm')} > 0", "{{instance}}: {{alarm}}"),),
        ),
        Panel(
            "Price of gas",
            "none",
            (
                Query(f"max({_gauge('quorumbook_settler_gas_price_wei')}) / 1e9", "gwei"),
                Query(f"min({_gauge('quorumbook_settler_gas_price_max_wei')}) / 1e9", "limit"),
            ),
        ),
        Panel(
            "No answer from the chain, the node or the signer",
            "ops",
            (Query(_rate("quorumbook_settler_unanswered_total"), "{{instance}}: {{duty}}"),),
        ),
        Panel("Transactions sent", "ops", (Query(_rate("quorumbook_settler_sent_total")),)),
    ),
    "quorumbook_settler_alarm",
)

_OF_NODES: Final = ',job="quorumbook"'
_OPEN_FILES: Final = _gauge("process_open_fds", _OF_NODES)
_OPEN_FILES_MAX: Final = _gauge("process_max_fds", _OF_NODES)
_MACHINE_PAGE: Final = Dashboard(
    "Machine",
    (
        Panel("Processor", "percentunit", (Query(_rate("process_cpu_seconds_total", _OF_NODES)),)),
        Panel("Memory", "bytes", (Query(_gauge("process_resident_memory_bytes", _OF_NODES)),)),
        Panel(
            "Disk sync",
            "s",
            (
                Query(
                    _quantile(0.5, "quorumbook_fsync_seconds", "instance"), "{{instance}}, median"
                ),
                Query(_quantile(0.99, "quorumbook_fsync_seconds", "instance"), "{{instance}}, p99"),
            ),
        ),
        Panel("Free disk space", "bytes", (Query(_gauge("quorumbook_disk_free_bytes")),)),
        Panel("Journal", "bytes", (Query(_gauge("quorumbook_journal_bytes")),)),
        Panel(
            "Time to write a snapshot",
            "s",
            (Query(_quantile(0.99, "quorumbook_checkpoint_seconds", "instance")),),
        ),
        Panel(
            "Open files",
            "percentunit",
            (Query(f"{_OPEN_FILES} / {_OPEN_FILES_MAX}"),),
        ),
        Panel(
            "Longest pause for a snapshot",
            "s",
            (Query(_gauge("quorumbook_checkpoint_pause_seconds_max")),),
        ),
    ),
)

_HISTORY_PAGE: Final = Dashboard(
    "History",
    (
        Panel(
            "Recorders at work",
            "none",
            (Query("sum(quorumbook_history_recording)"),),
            is_figure=True,
        ),
        Panel("Behind the exchange", "s", (Query("quorumbook_history_lag_seconds"),)),
        Panel("From the log to the database", "s", (Query("quorumbook_history_delay_seconds"),)),
        Panel(
            "Recorded",
            "ops",
            (
                Query(f"rate(quorumbook_history_events_total[{_RATE}])", "events"),
                Query(f"rate(quorumbook_history_transactions_total[{_RATE}])", "transactions"),
            ),
        ),
        Panel(
            "Interruptions",
            "ops",
            (Query(f"rate(quorumbook_history_failures_total[{_RATE}])", "{{part}}"),),
        ),
    ),
    "",
)


def _summed(series: str, by: str) -> Query:
    legend = " ".join("{{" + one + "}}" for one in by.split(", "))
    return Query(f"sum by ({by}) (rate(quorumbook_{series}[{_RATE}]))", legend)


def _web_latency(part: float) -> Query:
    buckets = _summed("web_request_seconds_bucket", "method, path, le").expression
    return Query(f"histogram_quantile({part}, {buckets})", "{{method}} {{path}}")


_WEB_PAGE: Final = Dashboard(
    "Web",
    (
        Panel("Ready processes", "none", (Query("sum(quorumbook_web_ready)"),), is_figure=True),
        Panel("Latency, median", "s", (_web_latency(0.5),)),
        Panel("Latency, p99", "s", (_web_latency(0.99),)),
        Panel("Requests", "ops", (_summed("web_requests_total", "status"),)),
        Panel("Errors", "ops", (_summed('web_requests_total{status=~"5.."}', "path, status"),)),
        Panel(
            "Refused by a client's quota", "ops", (_summed("web_quota_refusals_total", "quota"),)
        ),
        Panel("Refused by overload", "ops", (_summed("web_reads_refused_total", "instance"),)),
    ),
    "",
)

_PROVIDERS_PAGE: Final = Dashboard(
    "Providers",
    (
        Panel(
            "Calls",
            "ops",
            (_summed("chain_provider_calls_total", "provider"),),
            "One call a second is 2.6 million a month.",
        ),
        Panel("Calls by program", "ops", (_summed("chain_provider_calls_total", "job"),)),
        Panel(
            "Programs for which it fails",
            "none",
            (Query("sum by (provider) (quorumbook_chain_provider_failing)", "{{provider}}"),),
        ),
        Panel(
            "Programs for which it differs",
            "none",
            (Query("sum by (provider) (quorumbook_chain_provider_differs)", "{{provider}}"),),
        ),
        Panel(
            "Wait of the oldest deposit",
            "s",
            (Query("quorumbook_settler_deposit_waiting_seconds"),),
        ),
    ),
    "",
)

DASHBOARDS: Final = (
    _CLUSTER_PAGE,
    _TRADING_PAGE,
    _SETTLEMENT_PAGE,
    _MACHINE_PAGE,
    _HISTORY_PAGE,
    _WEB_PAGE,
    _PROVIDERS_PAGE,
)
