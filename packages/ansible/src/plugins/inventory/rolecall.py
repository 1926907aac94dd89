import json
import os
import socket
import sys

from ansible.errors import AnsibleParserError
from ansible.plugins.inventory import BaseInventoryPlugin
from ansible.release import __version__

DOCUMENTATION = """
name: rolecall
short_description: The hosts that are enrolled in Rolecall
description:
  - Handles any source whose name ends in rolecall.yml. Labels and roles become groups, and facts become variables.
"""

TIMEOUT_SECONDS = 300


def literal(value):
    """Keeps a host's data from being evaluated as a template. Since 2.19, that is the default."""
    if tuple(int(part) for part in __version__.split(".")[:2]) >= (2, 19):
        return value
    from ansible.utils.unsafe_proxy import wrap_var

    return wrap_var(value)


class InventoryModule(BaseInventoryPlugin):
    NAME = "rolecall"

    def verify_file(self, path):
        return path.endswith("rolecall.yml") and super().verify_file(path)

    def parse(self, inventory, loader, path, cache=True):
        super().parse(inventory, loader, path, cache)
        if loader.load_from_file(path) != {"plugin": "rolecall"}:
            # An ignored filter would select the whole fleet, and Ansible only warns about a parser's error.
            sys.exit(f"{path} must contain only `plugin: rolecall`. To select hosts, use --limit.")
        with socket.socket(socket.AF_UNIX) as connection:
            connection.settimeout(TIMEOUT_SECONDS)
            connection.connect(os.environ["ROLECALL_ANSIBLE_SOCKET"])
            connection.sendall(b'{"type":"inventory"}\n')
            response = json.loads(connection.makefile("rb").readline())
        if "error" in response:
            raise AnsibleParserError(response["error"])
        for host in response["hosts"]:
            inventory.add_host(host["name"], group="all")
            for group in host["groups"]:
                inventory.add_host(host["name"], group=inventory.add_group(group))
            for name, value in host["variables"].items():
                inventory.set_variable(host["name"], name, literal(value))
