#!/usr/bin/env python3
"""Plants one-line bugs, and lists those that the tests miss. `make mutants` runs this: see --help."""
import sys

sys.dont_write_bytecode = True
from mutants.main import main

sys.exit(main())
