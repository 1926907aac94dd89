"""Runs an Ansible module with arguments from standard input, and prints its result.

The input is JSON with `zip` (the module and its imports, in base64), `name` (its Python module name) and `arguments`.
"""
import sys

try:
    import base64
    import json
    import os
    import runpy
    import shutil
    import tempfile
except ImportError as error:
    sys.exit(f"Ansible modules need Python's standard library, but {error.name} is missing: install the package python3")

asked = json.load(sys.stdin)
folder = tempfile.mkdtemp(prefix="rolecall-module-")
try:
    path = os.path.join(folder, "module.zip")
    with open(path, "wb") as file:
        file.write(base64.b64decode(asked["zip"]))
    sys.path.insert(0, path)
    sys.argv = [asked["name"]]
    from ansible.module_utils import basic

    basic._ANSIBLE_ARGS = json.dumps({"ANSIBLE_MODULE_ARGS": asked["arguments"]}).encode()
    # Ansible 2.19 and later require a serialization profile.
    basic._ANSIBLE_PROFILE = "legacy"
    known = {"_module_fqn": asked["name"], "_modlib_path": path}
    runpy.run_module(asked["name"], init_globals=known, run_name="__main__", alter_sys=True)
finally:
    shutil.rmtree(folder, ignore_errors=True)
