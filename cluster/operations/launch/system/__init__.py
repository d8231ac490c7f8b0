"""Debian's part of a joined server: its units, PostgreSQL, Caddy, Prometheus and Alertmanager.

`settings` says which files a release needs there, and `roles` does that for the database.
`machine sync` installs both, so they follow an upgrade, and return after a package has replaced
them. `units` and `proxy` find out what runs, and `findings` reports all of it to `doctor`.
"""
