"""Converts Ansible's values to JSON for load-project.py, and tracks which of them were encrypted."""
import os
from collections.abc import Mapping

from ansible.parsing.dataloader import DataLoader

try:
    from ansible.template import is_trusted_as_template
except ImportError:  # Before 2.19, every string is a template unless it is marked as unsafe.

    def is_trusted_as_template(text):
        return not hasattr(text, "__UNSAFE__")


# What Ansible adds to every host's variables. Rolecall computes these itself, or does not provide them.
MAGIC = set(
    """ansible_config_file ansible_check_mode ansible_diff_mode ansible_facts ansible_forks ansible_inventory_sources
    ansible_local ansible_playbook_python ansible_run_tags ansible_skip_tags ansible_verbosity ansible_version
    group_names groups hostvars inventory_dir inventory_file inventory_hostname inventory_hostname_short omit
    playbook_dir vars""".split()
)

encrypted_names = set()
plain_files = set()
# The variables of encrypted files that hold more than strings, with their file.
exposed = {}
load_from_file = DataLoader.load_from_file


def load_and_record_encryption(self, file_name, *args, **kwargs):
    """Ansible does not remember which variables came from an encrypted file."""
    data = load_from_file(self, file_name, *args, **kwargs)
    with open(self.path_dwim(file_name), "rb") as file:
        if file.read(14) != b"$ANSIBLE_VAULT":
            plain_files.add(os.path.abspath(file.name))
        elif isinstance(data, Mapping):
            encrypted_names.update(str(name) for name in data)
            encrypted_names.update(nested_variable_names(data))
            exposed.update({str(name): os.path.abspath(file.name) for name in data if has_more_than_strings(data[name])})
    return data


def has_more_than_strings(value):
    if isinstance(value, list):
        return any(map(has_more_than_strings, value))
    return isinstance(value, (Mapping, int, float))


def nested_variable_names(data):
    """Yields the variables of an encrypted YAML inventory."""
    for key, value in data.items():
        if not isinstance(value, Mapping):
            continue
        if key == "vars":
            yield from map(str, value)
        elif key == "hosts":
            yield from (str(name) for host in value.values() if isinstance(host, Mapping) for name in host)
        else:
            yield from nested_variable_names(value)


def plain(value, is_secret=False):
    if type(value).__name__ in ("AnsibleVaultEncryptedUnicode", "EncryptedString"):
        return {"$secret": str(value)}
    if isinstance(value, Mapping):
        return {str(name): plain(item, is_secret) for name, item in value.items()}
    if isinstance(value, (list, tuple, set)):
        return [plain(item, is_secret) for item in value]
    if isinstance(value, float):
        return {"$float": repr(float(value))}
    if isinstance(value, int) and abs(value) >= 2**53:  # JavaScript would round it.
        return str(int(value))
    if value is None or isinstance(value, (bool, int)):
        return value
    if is_secret:
        return {"$secret": str(value)}
    if isinstance(value, str) and not is_trusted_as_template(value) and any(tag in value for tag in ("{{", "{%", "{#")):
        return {"$unsafe": str(value)}
    return str(value)


def variables(values):
    return {str(name): plain(value, name in encrypted_names) for name, value in values.items() if name not in MAGIC}
