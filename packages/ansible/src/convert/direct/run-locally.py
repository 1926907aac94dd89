"""Runs one lookup or the `uri` module with the installed Ansible, on this machine.

Reads the call as JSON. Prints {"value": ...} or {"error": ...}.
"""
import json
import subprocess
import sys

from ansible.parsing.dataloader import DataLoader
from ansible.plugins import loader as plugins
from ansible.template import Templar


def request(args):
    stdin = json.dumps({"ANSIBLE_MODULE_ARGS": args})
    done = subprocess.run([sys.executable, "-m", "ansible.modules.uri"], input=stdin, capture_output=True, text=True, timeout=300)
    result = json.loads(done.stdout)
    if result.get("failed"):
        raise RuntimeError(result.get("msg"))
    result = {name: value for name, value in result.items() if name != "invocation" and "cookie" not in name}
    return {"changed": False, "failed": False, **result}


def look_up(name, terms, named):
    if hasattr(plugins, "init_plugin_loader"):  # Added in 2.15.
        plugins.init_plugin_loader()
    loader = DataLoader()
    plugin = plugins.lookup_loader.get(name, loader=loader, templar=Templar(loader=loader))
    if plugin is None:
        raise RuntimeError("it is not installed")
    return plugin.run(terms, variables={}, **named)


call = json.load(sys.stdin)
try:
    print(json.dumps({"value": request(call["uri"]) if "uri" in call else look_up(**call["lookup"])}))
except Exception as error:  # The caller reports it with the task.
    print(json.dumps({"error": str(error)}))
