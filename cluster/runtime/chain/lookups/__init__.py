"""Small queries of the chain, each for one purpose."""
