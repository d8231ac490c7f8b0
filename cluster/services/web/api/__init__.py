"""The operations of the API, its streams and its pages, and the code that serves them."""
