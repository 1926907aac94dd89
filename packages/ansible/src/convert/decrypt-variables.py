"""Decrypts files of variables with the installed Ansible.

Reads JSON with `paths` and the vault `arguments` of ansible-playbook. Prints the encrypted variables of each file.
"""
import json
import sys
from collections.abc import Mapping

from ansible.cli import CLI
from ansible.cli.playbook import PlaybookCLI

from ansible.errors import AnsibleError


def plain(value, is_secret):
    if isinstance(value, Mapping):
        return {str(name): plain(item, is_secret) for name, item in value.items()}
    if isinstance(value, (list, tuple, set)):
        return [plain(item, is_secret) for item in value]
    if isinstance(value, float):
        return {"$float": repr(float(value))}
    if value is None or (isinstance(value, int) and abs(value) < 2**53):
        return value
    if is_secret or type(value).__name__ in ("AnsibleVaultEncryptedUnicode", "EncryptedString"):
        return {"$secret": str(value)}
    return None


def read(path):
    try:
        with open(path, "rb") as file:
            return {"value": plain(loader.load_from_file(path) or {}, file.read(14) == b"$ANSIBLE_VAULT")}
    except AnsibleError as error:
        # Later lines quote the file.
        return {"error": str(error).strip().splitlines()[0]}


request = json.load(sys.stdin)
# The empty host list keeps Ansible from loading the project's inventory again.
cli = PlaybookCLI(["ansible-playbook", "unused.yml", "--inventory=,", *request["arguments"]])
CLI.run(cli)
loader, _, _ = cli._play_prereqs()
json.dump([read(path) for path in request["paths"]], sys.stdout)
