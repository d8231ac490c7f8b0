"""Which versions of Python a node can run with."""

import platform
import sys
from typing import Final

_LEAST: Final = (3, 14, 5)


def why_python_leaks() -> str:
    """Return why no node may run with this Python, or "".

    Earlier releases of 3.14 collect incrementally. There, `gc.collect(1)` may collect nothing, and
    the `gc.freeze()` that follows it in `garbage_collection.py` keeps the garbage for ever.
    """
    if sys.version_info >= _LEAST:
        return ""
    return (
        f"a node needs Python {'.'.join(map(str, _LEAST))} or later, because it leaks memory with "
        f"{platform.python_version()}: see docs/operate/install.md#python-on-a-server"
    )
