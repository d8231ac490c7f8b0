"""The tests and the backtest that the pages for bot authors show, run as shown."""

import re
import shlex
import shutil
import subprocess
import sys

import pytest

from tests.support.paths import ROOT
from tests.support.recorded_crowd import GUIDES_BOT

pytestmark = [pytest.mark.integration, pytest.mark.slow]
GUIDE = (ROOT / "docs/traders/first-bot.md").read_text()


def first_block(language, page):
    return re.search(rf"```{language}\n(.*?)```", page, re.DOTALL)[1]


def run_beside_the_bot(folder, *words):
    shutil.copy(GUIDES_BOT, folder)
    command = [sys.executable, "-m", *words]
    ended = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert ended.returncode == 0, ended.stdout + ended.stderr
    return ended.stdout


def test_unit_tests_pass(tmp_path):
    reference = (ROOT / "docs/traders/testing.md").read_text()
    (tmp_path / "test_bot.py").write_text(first_block("python", GUIDE))
    (tmp_path / "test_faults.py").write_text(first_block("python", reference))

    assert "2 passed" in run_beside_the_bot(tmp_path, "pytest")


def test_backtest_prints_what_the_guide_says(tmp_path):
    _, *words = shlex.split(first_block("bash", GUIDE))

    printed = run_beside_the_bot(tmp_path, "quorumbook.cluster", *words)

    assert re.search(r"It prints `(.*?)`", GUIDE)[1] in printed.splitlines()
    assert (tmp_path / "backtest.html").exists()
