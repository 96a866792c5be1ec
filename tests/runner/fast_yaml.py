"""Parses YAML with libyaml where PyYAML has it, which is ten times as fast as yaml.safe_load."""
from typing import Any, Union

import yaml

FastLoader: Any = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


def parse_yaml(text: Union[str, bytes]) -> Any:
    return yaml.load(text, FastLoader)
