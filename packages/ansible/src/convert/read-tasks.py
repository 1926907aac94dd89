"""Parses task and variable files with the installed Ansible.

Reads a JSON list of paths, and prints the value of each file. A task also gets the key `$action`, with its module and
arguments as Ansible has split them. Nothing is decrypted.
"""
import json
import sys
from collections.abc import Mapping

from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.mod_args import ModuleArgsParser
from ansible.plugins import loader as plugins

try:
    from ansible.template import is_trusted_as_template

    TRUSTED = {"trusted_as_template": True}
except ImportError:  # Before 2.19, every string is a template unless it is marked as unsafe.
    TRUSTED = {}

    def is_trusted_as_template(text):
        return not hasattr(text, "__UNSAFE__")


TASK_LISTS = ("pre_tasks", "tasks", "post_tasks", "handlers", "block", "rescue", "always")


def plain(value):
    if type(value).__name__ in ("AnsibleVaultEncryptedUnicode", "EncryptedString"):
        return {"$secret": ""}
    if isinstance(value, Mapping):
        return {str(name): plain(item) for name, item in value.items()}
    if isinstance(value, (list, tuple, set)):
        return [plain(item) for item in value]
    if isinstance(value, float):
        return {"$float": repr(float(value))}
    if isinstance(value, int) and abs(value) >= 2**53:  # JavaScript would round it.
        return str(int(value))
    if value is None or isinstance(value, (bool, int)):
        return value
    return {"$unsafe": str(value)} if isinstance(value, str) and not is_trusted_as_template(value) else str(value)


def entry(item):
    result = plain(item)
    if not isinstance(item, Mapping):
        return result
    if "block" in item or "hosts" in item:
        return {**result, **{name: tasks(item[name]) for name in TASK_LISTS if name in item}}
    try:
        module, arguments, _ = ModuleArgsParser(item).parse(skip_action_validation=True)
    except AnsibleError:  # The conversion reports a task without exactly one module.
        return result
    return {**result, "$action": {"module": str(module), "args": plain(arguments)}}


def tasks(value):
    return [entry(item) for item in value] if isinstance(value, list) else plain(value)


def read(path):
    try:
        return {"value": tasks(DataLoader().load_from_file(path, **TRUSTED))}
    except AnsibleError as error:
        return {"error": str(error).strip().splitlines()[0]}


if hasattr(plugins, "init_plugin_loader"):  # Added in 2.15.
    plugins.init_plugin_loader()

json.dump([read(path) for path in json.load(sys.stdin)], sys.stdout)
