"""A run's record as text."""

from collections.abc import Iterator, Sequence
from statistics import median

from tests.unattended.growth import Sample, levels, lives
from tests.unattended.leak import MEGABYTES_A_MINUTE
from tests.unattended.record import KINDS, Record


def clock(seconds: float) -> str:
    """Return minutes and seconds."""
    return f"{int(seconds) // 60}:{int(seconds) % 60:02}"


def report(record: Record) -> str:
    """Return the report, with the verdict at its end."""
    failures = list(record.failures())
    sections = {
        "Events": list(_events(record)),
        "Asks for a person": record.asks(),
        f"Payments, from {len(record.fills)} filled orders": list(_payments(record)),
        "Alerts": list(_alerts(record)),
        "Programs: starts, share of a core, and use by quarters of each long uptime": [
            f"{name:24}{_use(samples)}" for name, samples in sorted(record.samples.items())
        ],
        "Planted leak": list(_planted_leak(record)),
        "Failed requests": [f"{n:5} {what}" for what, n in record.refusals.most_common()],
        "Answers to the greedy client": [
            f"{n:7} {what}" for what, n in sorted(record.greedy_answers.items())
        ],
        "Logged warnings": [f"{n:5} {what}" for what, n in sorted(record.warnings.items())],
        "Failures": failures,
    }
    parts = ["\n  ".join([title, *(lines or ["none"])]) for title, lines in sections.items()]
    length = clock(record.ended - record.began)
    return "\n\n".join([*parts, f"{'FAILED' if failures else 'Passed'} after {length} minutes.\n"])


def _events(record: Record) -> Iterator[str]:
    for event in record.events:
        name, began, ended = event[:3]
        fill = min((one for one in record.fills if one >= ended), default=None)
        then = "no fill afterwards" if fill is None else f"a fill {fill - ended:.0f} s later"
        yield f"{clock(began - record.began)} to {clock(ended - record.began)} {name}; {then}"
        if requests := record.requests_during(event):
            times = [1_000 * one.seconds for one in requests]
            yield (
                f"    {sum(one.was_served for one in requests)} of {len(requests)} requests of "
                f"traders served, median {median(times):.0f} ms, slowest {max(times):.0f} ms"
            )


def _payments(record: Record) -> Iterator[str]:
    for kind in KINDS:
        payments = [one for one in record.payments if one.kind == kind]
        waits = [one.arrived - one.began for one in payments if one.arrived is not None]
        yield (
            f"{kind}s: {len(waits)} of {len(payments)} arrived, "
            f"{sum(one.paid or 0 for one in payments):.2f} USDC, "
            f"the slowest after {clock(max(waits, default=0))}"
        )
        if later := sum(map(record.is_due_later, payments)):
            yield f"    {later} have the correct result, and are still in their challenge window"


def _alerts(record: Record) -> Iterator[str]:
    for one in record.firings:
        end = "the end" if one.cleared is None else clock(one.cleared - record.began)
        yield f"{clock(one.began - record.began)} to {end} {' '.join(filter(None, one.alert))}"


def _planted_leak(record: Record) -> Iterator[str]:
    if record.planted_leak:
        result = "found" if record.has_found_planted_leak() else "NOT found"
        yield f"{MEGABYTES_A_MINUTE} MB a minute in {record.planted_leak}: {result}"


def _use(samples: Sequence[Sample]) -> str:
    each, last = lives(samples), samples[-1]
    busy = sum(life[-1].processor_seconds - life[0].processor_seconds for life in each)
    start = f"{len(each):3}{busy / max(1, last.at - samples[0].at):7.1%}"
    uptimes = [
        f"{''.join(f'{one:7.1f}' for one in memory)} MB {''.join(f'{one:4.0f}' for one in files)}"
        for memory, files in zip(
            levels(samples, "megabytes"), levels(samples, "files"), strict=True
        )
    ]
    if not uptimes:
        return f"{start}  {last.megabytes:.0f} MB, {last.files} files; too short to judge growth"
    buffers = f"; also {last.buffered:.1f} MB of log and events" if last.buffered else ""
    return f"{start} {' files;'.join(uptimes)} files{buffers}"
