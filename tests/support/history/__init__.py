"""PostgreSQL and NATS servers, and exchanges that have a history."""
