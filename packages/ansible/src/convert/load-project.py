"""Loads a playbook with the installed Ansible, without running it.

Takes the arguments of ansible-playbook. Writes JSON to file descriptor 3, because inventory plugins may print to stdout.
load-project.ts describes the result.
"""
import configparser
import glob
import json
import os
import re
import sys

from ansible.cli import CLI
from ansible.cli.playbook import PlaybookCLI

from ansible import constants as C
from ansible import context
from ansible.errors import AnsibleError, AnsibleUndefinedVariable
from ansible.inventory.helpers import sort_groups
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.parsing.dataloader import DataLoader
from ansible.playbook import Playbook
from ansible.playbook.block import Block
from ansible.plugins.loader import add_all_plugin_dirs
from ansible.release import __version__
from ansible.template import Templar
from ansible.utils.collection_loader import AnsibleCollectionConfig
from ansible.utils.display import Display
from ansible.vars.plugins import get_vars_from_inventory_sources, get_vars_from_path

# PYTHONSAFEPATH would hide this directory.
sys.path.append(os.path.dirname(__file__))
from plain_values import encrypted_names, exposed, load_and_record_encryption, load_from_file, plain, plain_files, variables

IS_DIRECT = "ROLECALL_WHOLE_INVENTORY" in os.environ


def private_prompts(plays):
    for play in plays:
        yield from (str(prompt["name"]) for prompt in play.vars_prompt or [] if boolean(prompt.get("private", True), strict=False))


def host_variables(host):
    return manager.get_vars(host=host, include_hostvars=False)


def without_extra(values):
    return {name: value for name, value in values.items() if name not in manager.extra_vars}


def group_variables(group):
    return variables(
        {
            **group.get_vars(),
            **get_vars_from_inventory_sources(loader, inventory._sources, [group], "task"),
            **get_vars_from_path(loader, loader.get_basedir(), [group], "task"),
        }
    )


def vars_files(play, hosts):
    """Resolves each entry of `vars_files` for every host, since its name can depend on earlier variables."""
    known = {host.name: {**host_variables(host), **play.get_vars()} for host in hosts}
    defaults = {name: value for role in play.get_roles() for name, value in role.get_default_vars().items()}
    for entry in play.get_vars_files():
        names = entry if isinstance(entry, list) else [entry]
        found = {"names": [str(name) for name in names], "files": {}}
        for host in hosts:
            templar = Templar(loader=loader, variables={**defaults, **known[host.name], **manager.extra_vars})
            try:
                name, path = first_file(play, (str(templar.template(name)) for name in names))
                values = loader.load_from_file(path, **TRUSTED) or {}
                known[host.name].update(values)
                key = re.sub(r"^\./", "", name.replace(loader.get_basedir(), "/playbook"))
                found["files"][key] = {"path": path, "vars": variables(values)}
            except AnsibleUndefinedVariable:
                # The name depends on facts, so the plan chooses among all files that it could match.
                for name, path in matching_files(names):
                    found["files"][name] = {"path": path, "vars": variables(loader.load_from_file(path, **TRUSTED) or {})}
                if not found["files"]:
                    found["error"] = "no file matches"
                break
            except (AnsibleError, ValueError, AttributeError) as error:
                found["error"] = str(error).strip().splitlines()[0]
        if IS_DIRECT and found.get("error") == "file not found" and not found["files"] and is_ignored(play, hosts[0], names):
            Display().warning(f"vars_files: {', '.join(names)} does not exist, and is skipped")
            continue
        yield found


def is_ignored(play, host, names):
    """Most versions of Ansible silently skip an entry of `vars_files` that does not exist."""
    paths = [os.path.expandvars(os.path.expanduser(name)) for name in names]
    if any("{" in path or os.path.exists(loader.path_dwim_relative(loader.get_basedir(), "vars", path)) for path in paths):
        return False
    try:
        return bool(manager.get_vars(play=play, host=host))
    except AnsibleError:
        return False


def matching_files(names):
    for name in names:
        pattern = re.sub(r"\{\{.*?\}\}", "*", name)
        # A name that is nothing but a variable would match the playbooks too.
        directories = ["vars"] if pattern.startswith("*.") else ["", "vars"]
        for directory in (os.path.join(loader.get_basedir(), part) for part in directories):
            for path in sorted(filter(os.path.isfile, glob.glob(os.path.join(glob.escape(directory), pattern)))):
                yield os.path.relpath(path, directory), os.path.normpath(path)


def first_file(play, names):
    for name in names:
        for directory in play.get_search_path() + [loader.get_basedir()]:
            for path in (os.path.join(directory, "vars", name), os.path.join(directory, name)):
                if os.path.isfile(path):
                    return name, os.path.normpath(path)
    raise ValueError("file not found")


INHERITED = "become become_user check_mode delegate_to ignore_errors no_log remote_user run_once tags throttle when".split()


def imports_of(task):
    parent = task._parent
    while parent is not None:
        if not isinstance(parent, Block):
            yield str(parent.args.get("file") or parent.args.get("_raw_params") or parent.args.get("name"))
        parent = parent._parent


def compiled_tasks(items):
    for item in items:
        if isinstance(item, Block):
            yield from compiled_tasks(item.block + item.rescue + item.always)
        elif not item.implicit and not str(item.name).startswith("Validating arguments against arg spec"):
            keywords = {name: plain(getattr(item, name)) for name in INHERITED}
            yield {"name": plain(item._ds.get("name")), "module": str(item.action), "keywords": keywords, "imports": list(imports_of(item))}


SPECIAL = """ansible_config_file ansible_dependent_role_names ansible_forks ansible_inventory_sources ansible_limit
    ansible_play_name ansible_play_role_names ansible_playbook_python ansible_role_names ansible_run_tags ansible_skip_tags
    role_names""".split()


def special_variables(play, hosts):
    values = manager.get_vars(play=play)
    found = {name: plain(values[name]) for name in SPECIAL if name in values}
    for name in ("inventory_dir", "inventory_file"):
        places = {host.vars.get(name) for host in hosts}
        if len(places) == 1 and None not in places:
            found[name] = str(places.pop())
    return found


def describe_play(play):
    directory = os.path.abspath(play._included_path or base)
    loader.set_basedir(directory)
    templar = Templar(loader=loader, variables=manager.get_vars(play=play))
    patterns = templar.template(play.hosts)
    order = templar.template(play.order or "inventory")
    hosts = inventory.get_hosts(patterns, order="inventory" if order == "shuffle" else order)
    if not play.get_path():
        raise AnsibleError("playbooks in JSON have no line numbers: start the file with a line that says ---")
    file, line = play.get_path().rsplit(":", 1)
    roles = [role for top in play.get_roles() for role in top.get_all_dependencies() + [top]]
    return {
        "file": os.path.abspath(file),
        "line": int(line),
        "directory": directory,
        "hosts": [host.name for host in hosts],
        "vars": variables(play.get_vars()),
        "varsFiles": list(vars_files(play, hosts)),
        "special": special_variables(play, hosts),
        "compiled": list(compiled_tasks(play.compile())),
        "port": plain(play.port),
        "when": plain(play._included_conditional or []),
        "tags": sorted(map(str, play.tags)),
        "rolePaths": {role._role_name: role._role_path for role in roles}
        | {role.get_name(): role._role_path for role in roles},
        "importedRoles": [role.get_name() for role in play.get_roles() if role.from_include and getattr(role, "public", True)],
        "hasOwnInventoryVars": directory != base
        and any(host.name in host_vars and variables(without_extra(host_variables(host))) != host_vars[host.name] for host in hosts),
    }


def changed_settings():
    for name in C.config.get_configuration_definitions(ignore_private=True):
        try:
            value, origin = C.config.get_config_value_and_origin(name, variables=vars(C))
        except AnsibleError:  # A setting without a value is not a changed one.
            continue
        if origin is not None and origin != "default":
            yield {"name": name, "value": plain(value) if not isinstance(value, str) else str(value), "origin": str(origin)}
    for option, name in (("become", "DEFAULT_BECOME"), ("remote_user", "DEFAULT_REMOTE_USER")):
        if context.CLIARGS[option] not in (None, getattr(C, name)):
            yield {"name": name, "value": context.CLIARGS[option], "origin": "the command line"}
    # The settings of become plugins can be passwords, so their values are left out.
    config = configparser.RawConfigParser(strict=False)
    config.read(C.CONFIG_FILE or [], encoding="utf-8")
    for section in filter(lambda name: name.endswith("_become_plugin"), config.sections()):
        yield from ({"name": f"{section}.{key}", "value": "", "origin": str(C.CONFIG_FILE)} for key in config[section])
    for name in filter(re.compile("ANSIBLE_SU(DO)?_").match, os.environ):
        yield {"name": name, "value": "", "origin": f"env: {name}"}


TRUSTED = {"trusted_as_template": True} if "trusted_as_template" in load_from_file.__code__.co_varnames else {}
DataLoader.load_from_file = load_and_record_encryption

try:
    cli = PlaybookCLI(["ansible-playbook"] + sys.argv[1:])
    CLI.run(cli)
    playbook_path = os.path.abspath(context.CLIARGS["args"][0])
    base = os.path.dirname(playbook_path)
    add_all_plugin_dirs(base)
    AnsibleCollectionConfig.playbook_paths = [base]
    # By default, Ansible only warns if it can parse no source, and continues without hosts.
    if context.CLIARGS["inventory"] and list(context.CLIARGS["inventory"]) != ["/etc/ansible/hosts"]:
        C.INVENTORY_UNPARSED_IS_FAILED = True
        if IS_DIRECT:
            C.INVENTORY_ANY_UNPARSED_IS_FAILED = True
    loader, inventory, manager = cli._play_prereqs()
    plays = Playbook.load(playbook_path, variable_manager=manager, loader=loader).get_plays()
    loader.set_basedir(base)
    encrypted_names.update(name for name in private_prompts(plays) if name in manager.extra_vars)
    all_hosts = inventory.get_hosts("all")
    if context.CLIARGS["subset"] is not None:
        CLI.get_host_list(inventory, context.CLIARGS["subset"])
    # Read everything before converting it, so that all encrypted names are known.
    raw_vars = {host.name: without_extra(host_variables(host)) for host in all_hosts}
    host_vars = {name: variables(values) for name, values in raw_vars.items()}
    result = {
        "version": __version__,
        "settings": list(changed_settings()),
        "rolesPath": [str(path) for path in C.DEFAULT_ROLES_PATH],
        "inventoryDirectory": next((str(host.vars["inventory_dir"]) for host in all_hosts if host.vars.get("inventory_dir")), base),
        "hosts": [{"name": name, "vars": values} for name, values in host_vars.items()],
        "groups": [
            {"name": group.name, "hosts": [host.name for host in group.get_hosts()], "vars": group_variables(group)}
            for group in sort_groups(inventory.groups.values())
        ],
        "plays": [describe_play(play) for play in plays],
        "files": sorted(plain_files),
        "exposed": exposed,
        "inventories": [str(source) for source in inventory._sources],
        "tags": sorted(map(str, context.CLIARGS["tags"])) or ["all"],
        "skipTags": sorted(map(str, context.CLIARGS["skip_tags"])),
        "extra": variables(manager.extra_vars),
    }
except AnsibleError as error:
    result = {"error": str(error)}

with os.fdopen(3, "w") as output:
    json.dump(result, output)
