"""The steps that people take in the life of an event, and a model of all of them."""
