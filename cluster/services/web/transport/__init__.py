"""HTTP, WebSockets and each client's fair share of the process. It knows no route."""
