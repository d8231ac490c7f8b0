"""The keys of a markets file, each with what it means.

Rows, series and matches accept exactly the keys that stand here. The readers of the other tables
name theirs, and a test compares them. docs/reference/markets-file.md is made from this module.
"""

from typing import Final

OF_THE_FILE: Final = {
    "markets": "Each `[[markets]]` is one market, like a row of a CSV file.",
    "series": "Each `[[series]]` is a question that gets a new event for each period.",
    "matches": "Each `[[matches]]` lists the matches of one sports feed.",
    "defaults": "Values for every row, series and table of matches that has such a key.",
    "timezone": "The default for the key `timezone`.",
    "resolvers": "The settings of the resolvers.",
    "maker": "The settings of the market maker.",
    "parlays": "The settings of the house, which sells parlays. They belong in `exchange.toml`, "
    "unless you start the maker yourself.",
}
OF_EVERY_MARKET: Final = {
    "category": "The heading under which traders find it.",
    "description": "Plain text for traders.",
    "rules": "Plain text that says how it is decided. For a match, it is added to the generated "
    "rules, for example to say which score counts.",
    "source": "Who publishes the result: a text or a URL if a person decides, or a table that "
    "resolvers read. Matches need a table.",
    "picture": "A path or a URL: PNG, JPEG, GIF or WebP of up to 2 MiB.",
    "tick": "The tick size. The default is 0.01, or 0.001 if the maker starts below 0.02 or above "
    "0.98.",
    "fees": "The taker fee, optionally followed by a slash and the maker fee: `0.01` or "
    "`2% / 0.5%`. A whole number counts basis points. By default there are none.",
    "min_shares": "The smallest order, which keeps a few wallets from blocking the book with tiny "
    "orders. The default is 5 with a vault on a public chain, and otherwise none.",
    "min_value": "The smallest value of an order that trades at once, in USDC. By default there "
    "is none.",
    "taker_delay": "How long an order waits before it takes, up to 10 s: `250ms`, `1.25s` or "
    "`off`. The default is 1.25s if the market has `liquidity` and trades for at most an hour, and "
    "otherwise none.",
    "challenge": "How long a result can be disputed: from the exchange's limit `challenge_seconds` "
    "to 30 days. The default is an hour, or that limit if it is longer.",
    "quorum": "How many resolvers must agree. The exchange's limit `resolver_quorum` is the "
    "minimum and the default.",
    "liquidity": "The most that the maker may lose, in USDC. In an exclusive event, only the sum "
    "over its markets is a bound. Without it, the maker does not quote.",
}
OF_ROWS_AND_SERIES: Final = {
    "price": "Where the maker starts: `0.4` or `40%`. The default is 0.50.",
    "above": "The number above which resolvers let YES win. In a row, the default is the source's "
    "value at `starts`, or else at `opens`. In a series, a list gives a market for each number.",
    "ties": "Who wins if the values are equal: `yes`, `no` or `half`. The default is `yes` for up "
    "or down, and otherwise `no`. A source that has not been updated at all pays half.",
    "timezone": "The zone of times that name none. In a series, titles use it, and periods of "
    "whole days follow its daylight saving time. The default is UTC.",
}
ONLY_OF_ROWS: Final = {
    "event": "The event's title, of up to 300 characters. Required.",
    "market": "The market's title, of up to 300 characters. Required.",
    "exclusive": "`yes` if exactly one market of the event wins. Once it is open, such an event "
    "takes no more markets.",
    "spare": "Makes an exclusive event a tournament, with this many places for late teams.",
    "event_was": "The title with which the event was created, if you have corrected `event`. Keep "
    "it permanently.",
    "market_was": "The same for the market.",
    "external_id": "Your own ID of the market, which it keeps for good: up to 128 letters, digits "
    "and `._:@-`. An event with one row gets it too. A row with a feed as its `source` has none.",
    "event_external_id": "Your own ID of the event. Rows with different IDs are different events, "
    "even under the same title.",
    "opens": "When trading begins. By default it begins at once.",
    "closes": "When trading ends. By default, a person closes the market. Real money needs a time "
    "or `never`, which locks positions for longer if the vault freezes.",
    "starts": "When the game starts, which cancels resting orders.",
}
ONLY_OF_SERIES: Final = {
    "name": "Up to 24 lower-case letters, digits and hyphens. Required.",
    "title": "Required. Like `description` and `rules`, it may contain `{start}`, `{end}` and "
    "`{above}`. Times take `strftime` codes, as in `{end:%H:%M}`.",
    "period": "From `1s` to `366d`. Required.",
    "rule": '`"up or down"` lets YES win if the value at the end is above that at the start. The '
    "alternatives are `above`, `ranges` and `strikes`.",
    "ranges": "The number of price ranges, from 2 to 30, which are placed around the price when a "
    "period opens. Exactly one wins.",
    "strikes": "The same for independent markets, each on a price above its strike.",
    "step": "The distance between ranges or strikes: an amount, or up to `25%`. A percentage is "
    "rounded to 1, 2 or 5 times a power of ten.",
    "lead": "How long before its period a market opens. The default is 0.",
    "ahead": "How long before its opening a market is created. The default is 15 minutes, but at "
    "least 3 and at most 30 periods.",
    "first": "When the first period starts. By default, periods are aligned to a Monday at "
    "midnight.",
    "last": "No period starts after this time. By default the series never ends.",
}
ONLY_OF_MATCHES: Final = {
    "name": "Up to 20 lower-case letters, digits and hyphens, or 14 with `lines`. Required.",
    "draws": '`"market"` makes Draw a third outcome. `"half"`, the default, gives one market that '
    'pays 0.50 for a draw. `"none"` gives one market, in which a level score is no result.',
    "ahead": "How long before its start a match is listed. The default is 3d.",
    "wait": "The time from a match's first starting time to its deadline, by which it must have "
    "started. The default is 7d.",
    "poll": "How often the scheduler, the maker and each resolver query the provider. The default "
    "is 1m. `challenge` must be at least ten polls, and at least 20 seconds.",
    "most": "How many matches may be unpaid at once. The default is 100.",
    "odds": "The table of outside odds that the maker follows.",
    "lines": 'A list of further markets for each match: `"spread"`, `"total"`, a fixed total such '
    'as `"total 2.5"`, and `"maps"` for the winners of maps 1 and 2.',
    "line_challenge": "The challenge window of those markets. The default is 3h, or `challenge` "
    "if that is longer, because providers correct a score more often than a winner.",
}
OF_ROWS: Final = ONLY_OF_ROWS | OF_EVERY_MARKET | OF_ROWS_AND_SERIES
OF_SERIES: Final = ONLY_OF_SERIES | OF_EVERY_MARKET | OF_ROWS_AND_SERIES
OF_MATCHES: Final = ONLY_OF_MATCHES | OF_EVERY_MARKET

OF_RESOLVERS: Final = {
    "chains": "The URLs of archive nodes for Chainlink feeds, from three companies. If a URL "
    "contains a key, put them into `QUORUMBOOK_CHAINS` instead.",
    "live_price": "How often the current price of each series is read for display, from `1s` on, "
    'or `"off"`. By default, a simulated price is read each second, a Chainlink feed every ten '
    "seconds, and a JSON source never. A used-up quota delays results.",
}
OF_MAKER: Final = {
    "follow": "Whether it tracks the sources of markets on a price. By default it does, except "
    "in markets that it has traded by LMSR. For a source with a key, you must choose.",
    "spread": "Around a price, the distance between its best bid and ask. The default is 0.08.",
    "poll": "How often it queries each source of prices: at least the length of the source's "
    "candles, and at most 1h. The default is 1s.",
    "daily_loss": "The loss in USDC that stops it for the day. By default there is no limit.",
    "steps": "How many LMSR orders it rests on each side, from 1 to 100. The default is 10.",
    "withdraw": "How long before the close its orders expire. The default is a tenth of the "
    "market's life and at most 5 minutes, or one minute if the market has no `opens`.",
}
OF_PARLAYS: Final = {
    "cash": "What the maker moves to the house in total, in USDC. Losses are not replaced. "
    "Required.",
    "margin": 'What is added to each leg\'s fair value, from `"1%"` to `"25%"`. The default is 4%.',
    "bet_payout": "The highest payout of one parlay. The default is 500.",
    "owner_payout": "The highest total payout of one wallet's open parlays, with those of its "
    "subaccounts. The default is 1000.",
    "leg_payout": "The highest total payout of the open parlays that share one side of one "
    "market. The default is 2500.",
    "match_loss": "The most that the house can lose on the open parlays that share a match. By "
    "default there is no limit.",
    "total_loss": "The most that it can lose on all open parlays, plus what it has lost in the "
    "last 24 hours. By default there is no limit.",
    "owner_parlays": "How many open parlays one wallet may have. The default is 50.",
    "open_parlays": "How many the house may have, up to the limit `positions_per_account`. The "
    "default is 5000.",
}

OF_JSON: Final = {
    "json": "The URL. It must use `https://`, unless the server is on the resolver's machine. It "
    "and the pointers may contain the time whose value is needed, in UTC: `{time}` (ISO 8601), "
    "`{date}`, `{seconds}` or `{milliseconds}`. A source needs one of these, or `final`.",
    "value": "A pointer to the number. Required.",
    "final": "A pointer to the status. Resolvers wait for `true`, or a usual word such as "
    "`FINISHED` or `FT`.",
    "final_when": 'The words or numbers that mean final instead: `["FT", "AET"]`.',
    "time": "A pointer to the value's time, or `false` to check none. By default, a field such as "
    "`timestamp` beside the value is checked, if there is one.",
    "tolerance": "How far the value's time may be from the requested time. The default is 59 "
    'seconds. For the close of an hourly candle that has only its opening time, write `"1h"`.',
    "headers": "For each header, the environment variable that has its value.",
    "stream": "A WebSocket for the maker, which decides no result: a table with `url`, the "
    "pointers `value` and `time`, and perhaps the message to `send` first.",
}
OF_CHAINLINK: Final = {
    "chainlink": "The address of the feed's proxy, from Chainlink's list.",
    "chain": "The ID of its chain. Required.",
    "heartbeat": "The longest time between two updates, from the same list. Required.",
    "sequencer": "The uptime feed of a rollup's sequencer. That of Arbitrum One is known.",
    "depth": "Which blocks count: `latest`, which is the default, `safe` or `finalized`.",
}
OF_REAL_SOURCES: Final = {
    "give_up": "How long after the close resolvers wait for a value. The default is 7d.",
    "repair": "A table with new values for the keys that say what is read, if the source has "
    "changed its URL or format.",
    "second": "A table with a source on another server, which must give the same result. It has "
    "no `give_up` or `stream`.",
}
OF_SIMULATED: Final = {
    "simulated": "A name for the price. Anybody can compute it in advance, so it is only for test "
    "money.",
    "around": "Its usual value. The default is 100.",
}

OF_EVERY_LIST: Final = {
    "json": "The URL of the list. Required. `{from}` and `{to}` are the times from yesterday until "
    "`ahead`, in UTC, and `{from_date}` and `{to_date}` the same as days. `{day}` makes a request "
    "for each day. They take formats, as in `{day:%Y%m%d}` or `{from:unix}`.",
    "name": "The provider's name. The default is its host.",
    "headers": "For each header, the environment variable that has its value.",
    "page_size": "The entries on a page, if the URL has `{page}`, which counts from 1, or "
    "`{offset}`. Up to 20 pages are read.",
    "cursor": "A pointer to the value for `{cursor}` in the next page's URL. A page without it is "
    "the last.",
    "list": "A pointer to the entries. `*` joins groups, as in `/dates/*/games`.",
    "only": 'The values that an entry must have: `{ "/type" = "match" }`.',
    "starts": "A pointer to the starting time: ISO 8601, or seconds or milliseconds since 1970. "
    "Required.",
    "time_format": "The format of other times, such as `%d/%m/%Y %H:%M`.",
    "timezone": "The zone of times that name none. The default is UTC.",
    "home": "A pointer to the home team's name. Required.",
    "away": "The same for the away team.",
}
OF_FEED: Final = {
    "by_id": "A URL with `{ids}`, which looks up to 50 matches at a time. Leave it out if the "
    "provider has no such filter.",
    "link": "Where traders can look the results up.",
    "id": "A pointer to the match's ID. Required.",
    "home_id": "A pointer to the team's ID. Without it, a renamed team counts as another team.",
    "away_id": "The same for the away team.",
    "status": "A pointer to the status. Required. An unknown status raises an alert, and its match "
    "waits until you add that word to one of the next five keys.",
    "upcoming": "The provider's words for a match that has not started. Required.",
    "playing": "Its words for a running match.",
    "finished": 'Its words for a match that is over. Required. In all five keys, `"Final*"` stands '
    "for every status with that prefix.",
    "postponed": "Its words for a postponed or suspended match.",
    "cancelled": "Its words for a cancelled match.",
    "winner": "A pointer to a team's name or ID, or to `home`, `away` or `draw`. A feed needs "
    "this, the winner flags or the scores.",
    "home_winner": "A pointer to the team's flag, such as `true` and `false`, or `win` and `loss`.",
    "away_winner": "The same for the away team.",
    "draw": "A pointer to a flag for a draw, beside a winner or winner flags.",
    "home_score": "A pointer to the score that decides the match. Of a list of pointers, the first "
    "that a match has counts.",
    "away_score": "The same for the away team.",
    "home_live_score": "A pointer to the score to display, if that is another one. It can contain "
    "`{home_id}` and `{away_id}`.",
    "away_live_score": "The same for the away team.",
    "clock": "A pointer to the clock to display.",
    "period": "A pointer to the period of play to display.",
    "category": "A pointer to the match's category.",
    "league": "A pointer to the match's league, which chooses its odds.",
    "makes_up": "A pointer to the mark of a make-up game: the postponed match's ID, its first "
    "starting time, or a note with its day.",
    "home_odds": "A pointer to decimal odds, which the maker reads only once, when the match is "
    "listed. `[matches.odds]` is better.",
    "away_odds": "The same for the away team.",
    "draw_odds": "The same for a draw.",
    "forfeit": "For lines, a pointer to a flag for a match that was not played out.",
    "best_of": "A pointer to the most maps that the match can have. No line is listed that this "
    "length already decides.",
    "map_winner": 'A pointer to the team that has won the map `{map}`. `"maps"` needs it and '
    "`best_of`.",
    "map_forfeit": "A pointer to a flag for a map that was not played out.",
    "second": "A table for a provider on another server, which must report the same result. It has "
    "these keys except `by_id`, and `names` for the teams that it spells differently.",
}
OF_ODDS: Final = {
    "format": '`"decimal"` for odds like 2.50, `"american"` for +150, or `"probability"` for 0.40. '
    "Required.",
    "home_odds": "A pointer to the odds. Required. In it, `{home}` and `{away}` stand for the "
    "names in this entry.",
    "away_odds": "The same for the away team.",
    "draw_odds": "The same for a draw, if it has odds.",
    "updated": "A pointer to the time at which the odds were valid.",
    "bid": "A pointer to an exchange's best bid. With `ask`, it shows whether a book is too thin.",
    "ask": "The same for its best ask.",
    "names": "For each team that this source spells differently, its name in the feed of matches.",
    "leagues": "For each league in the feed of matches, what stands for `{league}` in the URL.",
    "pays": "A table of what the source pays after a `walkover`, a `retirement`, an `abandoned` "
    "match and a `tie`. The maker stays out where that differs from your rules.",
    "poll": "How often the maker queries the odds. The default is 10s.",
    "max_age": "The age at which odds no longer count: at least two polls. The default is the "
    "longer of 30s and three polls.",
    "spread": "The distance between the best bid and ask before a match. The default is 0.04.",
    "live_spread": "The same during a match. The default is 0.08.",
    "in_play": "Whether the maker quotes during a match. The default is `false`.",
    "pause": "How long it stops quoting after the start, a change of the score, or a jump in the "
    "odds. The default is 15s.",
    "spreads": "A table with the pointers `line`, `home_odds`, `away_odds` and perhaps `updated`. "
    "The line is the home team's. Polymarket's lines need none of these three tables.",
    "totals": "The same with `line`, `over_odds` and `under_odds`.",
    "maps": "The same as `spreads`. Its `line` is the number of a map.",
    "books": "A URL that answers as Polymarket's `POST /books` does. The odds then come from those "
    "order books, so leave out `format` and the pointers to odds.",
    "token": "With `books`, a pointer to the token of the team at `home`.",
    "depth": "With `books`, how many shares each side of a book must have. The default is 200.",
}
