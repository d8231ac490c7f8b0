"""The trading rules: a deterministic state machine that executes the commands of the log.

`venue` executes one log entry and is the only module that changes state. `dispatcher` finds the
handler of a command. `timers` and `background_jobs` run what is due without a command, `queries`
answers clients, and `venue_settings` sets the venue's limits. The folders, from the top down; each
imports only from those below it:

- parlays: bids, cash-outs, the house, and the results of legs
- orders: place, amend, replace, cancel, quote and preview
- markets: creation, trading hours, auctions, fees, tick sizes, complete sets, resolution, payouts
- matching: price-time priority, order groups, circuit breaker
- snapshot: snapshots, and loading them again
- authority: the limits of narrow roles, votes of operators, protection
- settlement: the vault's inbox, batches for the chain, withdrawals
- accounts: accounts, keys, agents, sessions, cancel on disconnect
- risk: permissions, checks before a trade, rate limits, trading limits, kill switch, pauses
- state: the root of the state, the ledger, fees
- events: writes the event streams
- records: the data that a snapshot contains
"""
