"""The reference exchange: what the launch guide produces, on one machine."""
