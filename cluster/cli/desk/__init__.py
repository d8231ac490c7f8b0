"""The desk: a page on a person's own computer that does what the commands for markets do.

This process holds the key. All rules are in `services/markets/life`, and the page is in
`web/page/src/desk`.
"""
