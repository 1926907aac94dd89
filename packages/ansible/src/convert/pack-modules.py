"""Packs modules from the installed Ansible, each with its imports.

Reads JSON with module names, and with directories that may have a `library`. For each module, prints its Python name
and a base64-encoded zip archive, or an error.
"""
import base64
import io
import json
import re
import sys
import zipfile

from ansible.executor.module_common import _get_ansible_module_fqn, modify_module
from ansible.parsing.dataloader import DataLoader
from ansible.plugins import loader
from ansible.template import Templar

# A zip archive in base64. The code around it differs between Ansible versions.
ZIP = re.compile(rb"""["'](UEsDB[A-Za-z0-9+/=\s]{200,})["']""")


def python_name(found, code):
    try:
        return _get_ansible_module_fqn(found.plugin_resolved_path)
    except ValueError:  # The module comes from a project's library, and Ansible has made up a name for it.
        paths = zipfile.ZipFile(io.BytesIO(base64.b64decode(code))).namelist()
        path = next(path for path in paths if re.fullmatch(r"ansible/(modules|legacy)/(?!__init__)\w+\.py", path))
        return path[: -len(".py")].replace("/", ".")


def pack_program(name, path):
    """Packs a module that does not use Ansible's Python library. It reads its arguments from a file."""
    with open(path, "rb") as file:
        code = file.read()
    is_binary = code.startswith(b"\x7fELF")
    # The modules of action plugins only hold documentation.
    is_script = code.startswith(b"#!/") and not loader.action_loader.has_plugin(name)
    if not (is_binary or is_script) or b"<<INCLUDE_ANSIBLE_MODULE_JSON_ARGS>>" in code:
        return {"error": "it is not a program that runs on the host"}
    style = "json" if is_binary or b"WANT_JSON" in code else "pairs"
    return {"module": name, "code": base64.b64encode(code).decode(), "style": style}


def pack(name):
    found = loader.module_loader.find_plugin_with_context(name, collection_list=["ansible.builtin", "ansible.legacy"])
    if not found.resolved:
        return {"error": "it is not installed"}
    variables = {"ansible_python_interpreter": "/usr/bin/python3"}
    built = modify_module(
        module_name=found.resolved_fqcn,
        module_path=found.plugin_resolved_path,
        module_args={},
        templar=Templar(loader=DataLoader(), variables=variables),
        task_vars=variables,
        module_compression="ZIP_DEFLATED",
    )
    zipped = ZIP.search(built[0] if isinstance(built, tuple) else built.b_module_data)
    if zipped is None:
        return pack_program(name, found.plugin_resolved_path)
    code = b"".join(zipped.group(1).split()).decode()
    return {"module": python_name(found, code), "code": code}


if hasattr(loader, "init_plugin_loader"):  # Added in 2.15.
    loader.init_plugin_loader()

request = json.load(sys.stdin)
for owner in request["owners"]:
    loader.add_all_plugin_dirs(owner)

packed = {}
for name in request["names"]:
    try:
        packed[name] = pack(name)
    except Exception as error:  # One failing module must not stop the others.
        packed[name] = {"error": (str(error) or repr(error)).splitlines()[0][:300]}
json.dump(packed, sys.stdout)
