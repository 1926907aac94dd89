"""Renders templates with the installed Ansible, like its `template` module.

Reads JSON with a directory, template names, host variables and the lookups that may run. For each template, prints a list
with the rendered text for each host, or null if Ansible cannot render it with those variables and lookups.
"""
import json
import os
import sys

from ansible.parsing.dataloader import DataLoader
from ansible.plugins import loader as plugins
from ansible.template import Templar

try:
    from ansible.template import trust_as_template
except ImportError:  # Before 2.19, every string is a template.
    trust_as_template = None


def values(given):
    """Floats are tagged, because JSON does not distinguish 1.0 from 1."""
    if isinstance(given, dict):
        return float(given["$float"]) if set(given) == {"$float"} else {name: values(one) for name, one in given.items()}
    if isinstance(given, str) and trust_as_template:
        return trust_as_template(given)
    return [values(one) for one in given] if isinstance(given, list) else given


def allow_only(lookups):
    """Other lookups may have side effects: `pipe` runs a command, and `password` writes a file."""
    load = plugins.lookup_loader.get_with_context

    def load_if_allowed(name, *args, **kwargs):
        if name.removeprefix("ansible.builtin.") not in lookups:
            raise RuntimeError(f"the import does not run the {name} lookup")
        return load(name, *args, **kwargs)

    plugins.lookup_loader.get_with_context = load_if_allowed


def render(text, variables, folder, place):
    role = os.path.dirname(folder)
    loader = DataLoader()
    loader.set_basedir(role)
    templar = Templar(loader=loader, variables={**variables, "ansible_search_path": [role]})
    try:
        if trust_as_template:
            templar = templar.copy_with_new_env(searchpath=[folder, place])
            rendered = templar.template(trust_as_template(text), escape_backslashes=False)
            # A template that consists of one expression returns that expression's value.
            return rendered if isinstance(rendered, str) else None
        templar.environment.loader.searchpath = [folder, place]
        return str(templar.template(text, convert_data=False, preserve_trailing_newlines=True, escape_backslashes=False))
    except Exception:  # A missing variable, such as a loop item, must not stop the other templates.
        return None


if hasattr(plugins, "init_plugin_loader"):  # Added in 2.15.
    plugins.init_plugin_loader()

asked = json.load(sys.stdin)
allow_only(asked["lookups"])
hosts = [values(one) for one in asked["hosts"]]
rendered = []
for name in asked["names"]:
    with open(os.path.join(asked["folder"], name), encoding="utf-8", newline="") as file:
        template = file.read()
    place = os.path.dirname(os.path.join(asked["folder"], name))
    rendered.append([render(template, variables, asked["folder"], place) for variables in hosts])
json.dump(rendered, sys.stdout)
