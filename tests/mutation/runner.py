"""A pytest plugin that runs the tests once, and then again in a fork for each mutant.

mutmut's own runner collects the tests anew for each mutant, which takes much longer than the one
test that usually kills it.
"""

import os
import signal
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from types import ModuleType
from typing import Any, Final

import pytest
from coverage import Coverage

from tests.mutation.mutants import Mutant

_SLOWER_MOST: Final = 5
"""A test that takes so many times its processor time, and a second more, never ends."""
_NUMBER_BYTES: Final = 4


class Runner:
    """Knows which tests reach which lines, and tries mutants against them."""

    def __init__(self, modules: Sequence[ModuleType], work: Callable[[Runner], None]) -> None:
        """Call `work` once all tests have passed with the unchanged `modules`."""
        self._files = {one: str(Path(str(one.__file__)).resolve()) for one in modules}
        self._work = work
        self._items: list[pytest.Item] = []
        self._seconds: list[float] = []
        self._tests_by_line: dict[ModuleType, dict[int, list[str]]] = {}
        self._kills: Counter[tuple[str, int]] = Counter()
        self._repeats: dict[int, int] = {}
        self._is_mutant = False

    @pytest.hookimpl(wrapper=True)
    def pytest_collection(self) -> Iterator[None]:
        """Keep Hypothesis from shrinking: nobody reads the example that kills a mutant."""
        from hypothesis import Phase, settings  # noqa: PLC0415 - pytest must load its plugin first

        settings.register_profile("mutation", settings(), phases=[Phase.explicit, Phase.generate])
        settings.load_profile("mutation")
        return (yield)

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        """Replace pytest's loop."""
        self._items = session.items
        coverage = Coverage(data_file=None, config_file=False, include=list(self._files.values()))
        with coverage.collect():
            for number in self._run(range(len(self._items))):
                coverage.switch_context(str(number))
                self._seconds.append(time.process_time())
        ends = [*self._seconds[1:], time.process_time()]
        self._seconds = [end - start for start, end in zip(self._seconds, ends, strict=True)]
        for module, file in self._files.items():
            self._tests_by_line[module] = coverage.get_data().contexts_by_lineno(file)
        if not session.testsfailed:
            self._count_repeats()
            self._work(self)
        return True

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_makereport(self, call: pytest.CallInfo[Any]) -> None:
        """End a mutant at its first failure, before pytest spends time on a report."""
        if (
            self._is_mutant
            and call.excinfo
            and not call.excinfo.errisinstance(pytest.skip.Exception)
        ):
            os._exit(1)

    def survives(self, module: ModuleType, mutant: Mutant) -> bool:
        """Return whether all tests that reach the mutant's statement pass with it."""
        by_line = self._tests_by_line[module]
        tests = {int(one) for line in mutant.lines for one in by_line.get(line, ())}
        # The likeliest kill for the least time comes first.
        order = sorted(tests, key=lambda one: self._cost(one) / self._chance(mutant, one))
        reader, writer = os.pipe()
        if (child := os.fork()) == 0:
            self._be_mutant(module, mutant, order, writer)
        os.close(writer)
        with os.fdopen(reader, "rb") as pipe:
            begun = pipe.read()
        if os.waitpid(child, 0)[1] == 0:
            return True
        if not begun:
            raise RuntimeError(f"the mutant cannot be installed: {mutant.after}")
        self._kills[mutant.function, int.from_bytes(begun[-_NUMBER_BYTES:])] += 1
        return False

    def _cost(self, test: int) -> float:
        """Return its seconds, multiplied if cheaper tests have taken the same path before it."""
        return self._seconds[test] * (1 + self._repeats[test]) ** 2

    def _chance(self, mutant: Mutant, test: int) -> int:
        return 1 + 1_000 * self._kills[mutant.function, test]

    def _count_repeats(self) -> None:
        paths: list[list[tuple[str, int]]] = [[] for _ in self._items]
        for module, by_line in self._tests_by_line.items():
            for line, tests in by_line.items():
                for test in map(int, tests):
                    paths[test].append((module.__name__, line))
        taken: Counter[object] = Counter()
        for test in sorted(range(len(paths)), key=self._seconds.__getitem__):
            self._repeats[test] = taken[path := tuple(paths[test])]
            taken[path] += 1

    def _be_mutant(self, module: ModuleType, mutant: Mutant, tests: list[int], pipe: int) -> None:
        """Write the number of each test to `pipe`, and run it. Exits with 0 if all pass."""
        try:
            self._is_mutant = True
            mutant.install(module)
            silence = os.open(os.devnull, os.O_WRONLY)
            os.dup2(silence, 1)
            os.dup2(silence, 2)
            for number in self._run(tests):
                os.write(pipe, number.to_bytes(_NUMBER_BYTES))
                signal.setitimer(signal.ITIMER_PROF, 1 + _SLOWER_MOST * self._seconds[number])
            os._exit(0)
        finally:
            os._exit(1)

    def _run(self, numbers: Sequence[int]) -> Iterator[int]:
        """Yield the number of each test, and then run it."""
        items = [self._items[number] for number in numbers]
        for number, item, following in zip(numbers, items, [*items[1:], None], strict=False):
            yield number
            item.ihook.pytest_runtest_protocol(item=item, nextitem=following)
