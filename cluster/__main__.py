"""The program `quorumbook`.

Loading it takes a good part of a second. So that Ctrl-C is answered during that time, too, this
module imports nothing but a built-in one before `main` runs.
"""

import gc

_YOUNG_OBJECTS = 50_000
"""With Python's default, the collector scans the modules again and again while they load."""


def main() -> None:
    """Run the command line; see `quorumbook.cluster.cli.app.main`."""
    gc.set_threshold(_YOUNG_OBJECTS)
    try:
        from quorumbook.cluster._compiled import use_compiled_services

        use_compiled_services()
        from quorumbook.cluster.cli.app import main as run
    except KeyboardInterrupt:
        from quorumbook.cluster.runtime.output.failure import FAILED, INTERRUPTED, report_failure

        report_failure(INTERRUPTED)
        raise SystemExit(FAILED) from None
    try:
        run()
    finally:
        gc.freeze()  # Python would scan all objects several times while it exits.


def __getattr__(name: str) -> object:
    """Return `app`: tools that describe a command line look for it in the program's module."""
    if name != "app":
        raise AttributeError(name)
    from quorumbook.cluster.cli.app import app

    return app


if __name__ == "__main__":
    main()
