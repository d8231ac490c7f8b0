"""The web API of an exchange: REST, WebSocket streams, logins, and the files of its pages.

It is a client of the cluster with a broker's key: it trades for the accounts that are logged in,
and can move nobody's money.

Each folder imports only those after it: `api`, `users`, `exchange`, `views`, `transport`,
`settings`.
"""
