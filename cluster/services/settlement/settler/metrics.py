"""What a settler tells Prometheus."""

from collections.abc import Callable, Iterator
from typing import Final, NamedTuple

from prometheus_client import ProcessCollector
from prometheus_client.core import Metric
from prometheus_client.registry import Collector

from quorumbook.cluster.runtime.service.metric_tables import counters, gauges
from quorumbook.cluster.runtime.service.probe import NO_CHAIN_YET
from quorumbook.cluster.services.settlement.alarms import Alarm
from quorumbook.cluster.services.settlement.settler.settler import Settler

PREFIX: Final = "quorumbook_settler"


_CLUSTER: Final = "cluster"


class GasPrice(NamedTuple):
    """The price of a unit of gas, and the most that this settler offers for it, in wei."""

    now: Callable[[], int]
    most: int


class SettlerMetrics(Collector):
    """Reads a settler whenever Prometheus asks. Every series exists from the start."""

    def __init__(
        self, settler: Settler, cluster: str = "", gas_price: GasPrice | None = None
    ) -> None:
        """Read `settler`; `cluster` is the id that each series names."""
        self._settler = settler
        self._cluster = cluster
        self._gas_price = gas_price or GasPrice(lambda: 0, 0)
        self._process = ProcessCollector(registry=None)

    def trouble(self) -> str:
        """Return the alarms that are up, or else why a task is delayed; "" if none is."""
        alarms = ", ".join(sorted({alarm.name for alarm in [*self._settler.alarms.values()]}))
        tasks = ", ".join(sorted(self._settler.unanswered))
        silence = tasks and f"node, chain or signer does not answer: {tasks}"
        prices = "; ".join([*self._settler.too_expensive.values()])
        return alarms or silence or prices or ("" if self._settler.has_read_vault else NO_CHAIN_YET)

    def describe(self) -> Iterator[Metric]:
        """Return nothing, because a settler may not have any data before the first request."""
        return iter(())

    def collect(self) -> Iterator[Metric]:
        """Yield every figure, with the cluster's id."""
        named = {_CLUSTER: self._cluster} if self._cluster else {}
        for family in (*self._figures(), *self._process.collect()):
            family.samples = [
                sample._replace(labels={**sample.labels, **named}) for sample in family.samples
            ]
            yield family

    def _figures(self) -> Iterator[Metric]:
        settler = self._settler
        up = {alarm.name for alarm in settler.alarms.values()}
        alarms = {kind.name: kind.name in up for kind in Alarm.__subclasses__()}
        posted, safe, final = settler.watcher.progress
        steps = {
            "judged": settler.verifier.sequence,
            "signed": settler.signer.signed,
            "proven": settler.proofs.proven,
            "posted": posted,
            "safe": safe,
            "final": final,
        }
        yield from gauges(PREFIX, ("alarm", "1 while an alarm is active", "alarm", alarms))
        yield from counters(
            PREFIX,
            (
                "unanswered",
                "Times that node, chain or signer gave no answer",
                "duty",
                settler.troubles,
            ),
        )
        yield from gauges(
            PREFIX,
            (
                "batch",
                (
                    "Last batch that was judged (checked by this settler), signed, posted, "
                    "proven (the vault has accepted sample proofs), safe or final"
                ),
                "step",
                steps,
            ),
        )
        yield from counters(
            PREFIX,
            ("sent", "Batches that this settler has sent", settler.submitter.sent),
            (
                "gas_spent_eth",
                "ETH that the sender has spent",
                settler.checks.reserve.spent_wei / 10**18,
            ),
            (
                "published_bytes",
                "Size of the chunks that this settler has sent",
                settler.submitter.published_bytes,
            ),
        )
        yield from gauges(
            PREFIX,
            (
                "owed_micro_usdc",
                "Cash of all accounts after the last batch that was judged",
                settler.verifier.owed,
            ),
        )
        yield from self._delays()

    def _delays(self) -> Iterator[Metric]:
        """Yield the metrics about delays of batches, and about what may soon delay them."""
        checks, fast = self._settler.checks, self._settler.fast
        yield from gauges(
            PREFIX,
            (
                "batch_waiting_seconds",
                (
                    "How long the next batch has been fully signed without being on the chain; "
                    "0 for none"
                ),
                self._settler.submitter.late.seconds,
            ),
            (
                "batch_unposted_seconds",
                "How long the next batch has waited to be posted, signed or not; 0 for none",
                self._settler.signer.unposted.seconds,
            ),
            (
                "batch_unconfirmed_seconds",
                "How long the next batch has waited for signed log hashes; 0 for none",
                self._settler.signer.confirmations.seconds,
            ),
            (
                "open_batch_bytes",
                "Size of the pieces of the batch that is not closed yet",
                self._settler.signer.open_bytes,
            ),
            (
                "gas_price_wei",
                "What a unit of gas cost in the newest block, with the last fee for data",
                self._gas_price.now(),
            ),
            (
                "gas_price_max_wei",
                "The most that is offered for a unit of gas (fee_max)",
                self._gas_price.most,
            ),
            ("balance_eth", "ETH of the sender", checks.balance_eth),
            (
                "gas_days_left",
                "Days that the ETH for gas lasts, at the spending of the last day",
                checks.reserve.days,
            ),
            (
                "deposit_waiting_seconds",
                "How long the oldest deposit or other entry has waited to be credited",
                self._settler.watcher.entry_seconds,
            ),
            (
                "fast_deposits_suspended",
                "1 while deposits should be fast, and wait until they are final instead",
                fast is not None and not fast.is_active,
            ),
        )
