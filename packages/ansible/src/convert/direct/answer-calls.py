"""Runs the filters and lookups that a playbook's site asks for, with the installed Ansible.

Reads the input of `answerCalls` as JSON, starts its command, and prints the answers by key. The plugins are the user's
own code. The guards keep a plan free of side effects and secrets, and are no defence against a hostile plugin.
"""
import importlib
import json
import math
import os
import random
import re
import subprocess
import sys
from collections.abc import Iterable, Mapping, Set

import jinja2
from ansible import constants
from ansible.parsing.dataloader import DataLoader
from ansible.plugins import loader as plugins
from ansible.release import __version__
from ansible.utils.collection_loader import AnsibleCollectionConfig

sys.dont_write_bytecode = True

EFFECTS = {
    "it starts a process": r"subprocess\.|pty\.|os\.(system|exec|fork|spawn|posix_spawn|kill)|_posixsubprocess\.",
    "it uses the network": r"socket\.(?!__new__|gethostname)",
    "it changes files": r"os\.(remove|rename|mkdir|rmdir|ch(mod|own)|(sym)?link|truncate|utime|(set|remove)xattr)|sqlite3\.",
}
WRITE_FLAGS = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC
SETTINGS = r"_?ANSIBLE_|PYTHON|LC_|LANG|TZ$|TERM$|COLUMNS$"

given = json.load(sys.stdin)
read_unguarded = type(os.environ).__getitem__
phase = None  # "load" or "run" while a plugin has control.
stops = []  # A plugin may catch `Stop`, so the answer comes from here.


class Stop(BaseException):
    pass


def stop(**answer):
    stops.append(answer)
    raise Stop()


def audit(event, args):
    if phase is None:
        return
    for why, pattern in EFFECTS.items():
        if re.match(pattern, event):
            stop(refused=why)
    if event == "open" and not isinstance(args[0], int):
        path = os.fsdecode(args[0])
        if args[2] & WRITE_FLAGS and path != os.devnull:
            stop(refused="it changes files")
        # Loading only reads code and its data, wherever they are installed.
        if phase == "run" and not os.path.realpath(path).startswith(readable) and not path.endswith((".py", ".pyc")):
            stop(refused=f"it reads {path}, which is outside the project and could hold a secret")


def read_environment(environment, name):
    value = read_unguarded(environment, name)
    text = os.fsdecode(name)
    if phase == "run" and text not in given["environment"] and not re.match(SETTINGS, text):
        stop(refused=f"it reads the environment variable {text}, which could hold a secret")
    return value


def random_bytes(count):
    return stop(refused="its result is random") if phase == "run" else os.urandom(count)


class Unavailable:
    """Stands for Jinja's context and Ansible's templar, through which a plugin could read any variable."""

    def __getattr__(self, *_):
        stop(refused="it reads variables or evaluates templates by itself")

    __getitem__ = __contains__ = __iter__ = __getattr__


class Templar(Unavailable):
    """Older lookups evaluate their terms again, which changes nothing unless they contain Jinja."""

    def template(self, variable, *_, convert_bare=False, **__):
        is_plain = not convert_bare and not re.search(r"\{[{%#]", str(variable))
        return variable if is_plain else stop(refused="it evaluates templates by itself")


class Variables(Unavailable, Mapping):
    """Asks the site for each variable that a lookup reads."""

    def __init__(self, known):
        self.known = known

    def __getitem__(self, name):
        if name not in self.known:
            stop(needs=name)
        return self.known[name]

    __contains__ = Mapping.__contains__

    def __len__(self):
        return len(self.known)


def from_json(value):
    for tag, convert in (("$float", float), ("$tuple", tuple), ("$dict", dict)):
        if tag in value:
            return convert(value[tag])
    return value


def to_json(value):
    if value is None or isinstance(value, str) or (isinstance(value, int) and abs(value) < 2**53):
        return value
    if isinstance(value, float) and math.isfinite(value):
        return {"$float": value}
    if isinstance(value, Mapping):
        if not all(isinstance(key, str) for key in value):
            stop(refused="its result has keys that are not text")
        return {"$dict": [[key, to_json(item)] for key, item in value.items()]}
    if not isinstance(value, Iterable) or isinstance(value, (bytes, Set, jinja2.Undefined)):
        stop(refused=f"its result contains a value of the type {type(value).__name__}, which a plan cannot store")
    items = [to_json(item) for item in value]
    return {"$tuple": items} if isinstance(value, tuple) else items


def load_filter(call):
    plugin = plugins.filter_loader.get(call["name"])
    environment = jinja2.Environment()
    if plugin is None:
        name = call["name"].replace("ansible.builtin.", "")
        if name not in environment.filters:
            return None
        return lambda args, named, _: environment.call_filter(name, args[0], args[1:], named)
    context = [Unavailable()] if hasattr(plugin.j2_function, "jinja_pass_arg") else []
    return lambda args, named, _: plugin.j2_function(*context, *args, **named)


def load_lookup(call):
    owner = given["owners"].get(call["owner"]) or stop(refused=f"the directory of {call['owner']} is unknown")
    playbook, role = owner["playbook"], owner.get("role")
    loader = DataLoader()
    loader.set_basedir(playbook)
    templar = Templar()
    templar.basedir = playbook
    plugin = plugins.lookup_loader.get(call["name"], loader=loader, templar=templar)
    search = [role, os.path.join(role, "tasks"), playbook] if role else [playbook]
    paths = {"ansible_search_path": search, "playbook_dir": playbook, **({"role_path": role} if role else {})}

    def real(value):
        """Replaces the placeholders that a plan has for `playbook_dir` and `role_path`."""
        if not isinstance(value, str):
            return value
        pattern = r"(?<![^\s=])/(playbook|roles/%s)(?=/|$)" % re.escape(call["owner"])
        return re.sub(pattern, lambda match: playbook if match[1] == "playbook" else role or match[0], value)

    def run(terms, named, variables):
        options = {name: real(value) for name, value in named.items()}
        result = plugin.run([real(term) for term in terms], variables=Variables({**variables, **paths}), **options)
        return result if isinstance(result, list) else stop(refused="it does not return a list")

    return run if plugin is not None else None


def evaluate(text):
    global phase
    call = json.loads(text, object_hook=from_json)
    try:
        phase = "load"
        run = (load_filter if call["kind"] == "filter" else load_lookup)(call) or stop(refused="Ansible does not have it")
        phase = "run"
        state = random.getstate()
        answer = {"value": to_json(run(*call["input"]))}
        if random.getstate() != state:
            stop(refused="its result is random")
        if call["kind"] == "filter" and int(__version__.split(".")[1]) < 19 and re.search(r"\{[{%#]", json.dumps(answer)):
            stop(refused="its result looks like Jinja, which ansible-core before 2.19 may evaluate again")
    except Stop:
        pass
    except Exception as error:  # The plan reports it with the task.
        # Ansible would have had the vault's password.
        is_ours = phase == "load" or re.search("vault|decrypt", str(error), re.I)
        answer = {"refused" if is_ours else "error": " ".join(str(error).split())}
    finally:
        phase = None
    answer = stops[0] if stops else answer
    stops.clear()
    return json.dumps(answer)


if hasattr(plugins, "init_plugin_loader"):  # Added in 2.15.
    plugins.init_plugin_loader()
# Importing these starts processes, to find libraries and the machine's address. No plugin must be blamed for that.
for module in ("plugins.filter.core", "plugins.filter.encryption", "plugins.lookup", "template"):
    importlib.import_module(f"ansible.{module}")

owners = given["owners"].values()
AnsibleCollectionConfig.playbook_paths = list(dict.fromkeys(owner["playbook"] for owner in owners))
directories = list(dict.fromkeys(owner[part] for part in ("playbook", "role") for owner in owners if part in owner))
for directory in directories:
    plugins.add_all_plugin_dirs(directory)
libraries = [*filter(None, sys.path), *constants.COLLECTIONS_PATHS]
readable = tuple(os.path.join(os.path.realpath(path), "") for path in [given["project"], *directories, *libraries])

site = subprocess.Popen(given["command"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8")
output, sys.stdout = sys.stdout, sys.stderr
type(os.environ).__getitem__ = read_environment
random._urandom = random_bytes
sys.addaudithook(audit)

answers = {}
print(json.dumps(given["hosts"]), file=site.stdin, flush=True)
for line in site.stdout:
    key, text = line.split(" ", 1)
    first = evaluate(text)
    is_settled = first.startswith('{"refused"') or evaluate(text) == first
    answers[key] = first if is_settled else json.dumps({"refused": "its result differs each time"})
    print(answers[key], file=site.stdin, flush=True)
json.dump(answers, output)
sys.exit(site.wait())
