"""An API in the form of Forkast's, for programs that use its Python client."""
