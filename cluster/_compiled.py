"""The compiled form of the modules that each order passes in a web process.

Only the program `quorumbook` loads it, in the same way as a node loads its consensus.
"""

from pathlib import Path

FILES = (
    "services/web/transport/fairness/command_queue.py",
    "services/web/transport/fairness/metering.py",
    "services/web/transport/fairness/order_queue.py",
    "services/web/transport/fairness/processor.py",
    "services/web/transport/fairness/shares.py",
    "services/web/transport/fairness/token_bucket.py",
    "services/web/transport/fairness/unsent_orders.py",
    "services/web/transport/fairness/waits.py",
    "services/web/users/retries/answers.py",
    "services/web/users/retries/recent_orders.py",
    "services/web/transport/http/headers.py",
    "services/web/api/serving/request_input.py",
)
"""The Makefile reads these names. Compiling the routes as well would gain no more."""
COMPILED = tuple(f"quorumbook.cluster.{one.removesuffix('.py').replace('/', '.')}" for one in FILES)


def use_compiled_services() -> bool:
    """Load the compiled form from now on; return whether there is one for these sources."""
    # Not at the top, because setup.py runs this file before the package is installed.
    from quorumbook.node._compiled import name_for, use_library

    sources = [Path(__file__).parent / one for one in FILES]
    return use_library(name_for("services", sources), COMPILED)
