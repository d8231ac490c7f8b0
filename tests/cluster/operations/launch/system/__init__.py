"""Debian's part of a joined server. tests/docs/test_upgrade_under_systemd.py has the real one."""
