"""How many examples a property gets that needs more than its profile says."""

from hypothesis import settings

BRIEF = "brief"
"""The profile of repetitions: other Pythons, and the interpreted form, of what `ci` has shown."""


def at_least(count: int) -> int:
    """Return `count`, or what the profile says if that is more or the profile is brief."""
    most = settings().max_examples
    return most if settings.get_current_profile_name() == BRIEF else max(count, most)


FEWER = max(1, settings().max_examples // 2)
"""How many a property gets whose examples are long, or played several times."""
