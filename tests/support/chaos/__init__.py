"""Models and recorded histories for the tests of the checkers."""
