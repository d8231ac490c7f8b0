"""A model of the ordered writes of the web clients, on a real exchange."""
