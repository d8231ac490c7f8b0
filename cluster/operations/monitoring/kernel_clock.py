"""Whether the kernel's clock is synchronised, as NTP programs report it to the kernel."""

import ctypes
import os
from typing import Final, NamedTuple

_TIME_ERROR: Final = 5
_STA_UNSYNC: Final = 0x40


class KernelClock(NamedTuple):
    """The state of the clock, and by how much it may be wrong."""

    is_synchronised: bool
    error_us_max: int


class _Timex(ctypes.Structure):
    """The beginning of `struct timex` on 64-bit Linux; the kernel writes 208 bytes."""

    _fields_ = (
        ("modes", ctypes.c_uint),
        ("offset", ctypes.c_long),
        ("freq", ctypes.c_long),
        ("maxerror", ctypes.c_long),
        ("esterror", ctypes.c_long),
        ("status", ctypes.c_int),
        ("others", ctypes.c_byte * 256),
    )


def read_kernel_clock() -> KernelClock:
    """Ask the kernel; changes nothing. Raises OSError where that is not allowed."""
    said = _Timex()  # modes = 0: only read
    library = ctypes.CDLL(None, use_errno=True)
    state = library.adjtimex(ctypes.byref(said))
    if state < 0:
        number = ctypes.get_errno()
        raise OSError(number, os.strerror(number))
    is_synchronised = state != _TIME_ERROR and not said.status & _STA_UNSYNC
    return KernelClock(is_synchronised, said.maxerror)
