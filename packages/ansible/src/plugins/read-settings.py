"""Prints the named settings in the format of `ansible-config dump`, which takes three times as long to start."""
import json
import sys

from ansible import constants


def describe(name):
    _, origin = constants.config.get_config_value_and_origin(name, variables=vars(constants))
    return {"name": name, "origin": origin, "value": getattr(constants, name)}


json.dump([describe(name) for name in sys.argv[1:]], sys.stdout)
