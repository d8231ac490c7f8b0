"""Tests of `node/telemetry`."""
