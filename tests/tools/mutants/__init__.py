"""The code of `make mutants`. Start reading in main.py."""
