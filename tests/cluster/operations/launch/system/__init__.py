"""Debian's part of a joined server. tests/docs/test_upgrade_from_0_7.py has the real one."""
