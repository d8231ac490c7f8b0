"""The house: the part of the maker that sells parlays and buys them back."""
