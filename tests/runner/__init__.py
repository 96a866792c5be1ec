"""The runner behind tests/run. docs/dev/contributing.md describes how to write tests for it."""
