"""Lists an inventory's hosts with their SSH settings, as the installed Ansible resolves them.

Takes the arguments of ansible-inventory. That command's own output is not enough: it leaves templates and encrypted
strings as they are, and omits the settings from ansible.cfg. Writes JSON to file descriptor 3, because inventory plugins
may print to stdout. read-inventory.ts describes the result.
"""
import json
import os
import shlex
import sys

from ansible.cli import CLI
from ansible.cli.inventory import InventoryCLI

from ansible import constants as C
from ansible import context
from ansible.errors import AnsibleError
from ansible.plugins.loader import become_loader, connection_loader
from ansible.template import Templar
from ansible.vars.hostvars import HostVars


def describe(host):
    variables = manager.get_vars(host=host)
    templar = Templar(loader=loader, variables=variables)

    def resolve(names):
        return {name: templar.template(variables[name]) for name in names if name in variables}

    def option(key, plugin_type="connection", plugin_name="ssh", only_variables=False):
        definition = C.config.get_configuration_definitions(plugin_type, plugin_name)[key]
        values = resolve(entry["name"] for entry in definition.get("vars", []))
        # Before 2.19, an encrypted string is not a str.
        values = {name: str(value) if hasattr(value, "vault") else value for name, value in values.items()}
        value, origin = C.config.get_config_value_and_origin(key, plugin_type=plugin_type, plugin_name=plugin_name, variables=values)
        return None if origin == "default" or (only_variables and not values) else value

    def text(value):
        return None if value in (None, "") else str(value)

    general = resolve(["ansible_connection", "ansible_become_method"])
    return {
        "connection": str(general.get("ansible_connection", C.DEFAULT_TRANSPORT)),
        "becomeMethod": str(general.get("ansible_become_method", C.DEFAULT_BECOME_METHOD)),
        "address": text(option("host")) or host.name,
        "port": text(option("port")),
        "user": text(option("remote_user", only_variables=True)),
        "defaultUser": text(option("remote_user")),
        "sshProgram": text(option("ssh_executable")),
        "sudoProgram": text(option("become_exe", "become", "sudo")),
        "keyFile": text(option("private_key_file")),
        "password": text(option("password")),
        "sudoPassword": text(option("become_pass", "become", "sudo")),
        "checksHostKeys": option("host_key_checking") is not False,
        "sshArgs": [arg for key in ("ssh_args", "ssh_common_args", "ssh_extra_args") for arg in shlex.split(text(option(key)) or "")],
    }


def entry(host):
    known = {"inventoryName": host.name, "groups": sorted(group.name for group in host.get_groups())}
    try:
        return {**known, "settings": describe(host)}
    except (AnsibleError, ValueError) as error:
        # Later lines quote files, which may hold secrets.
        return {**known, "error": str(error).split("\n")[0]}


try:
    cli = InventoryCLI(["ansible-inventory", "--list"] + sys.argv[1:])
    CLI.run(cli)
    loader, inventory, manager = cli._play_prereqs()
    # This registers itself with the manager, which then provides `hostvars`.
    HostVars(inventory=inventory, variable_manager=manager, loader=loader)
    # Loading a plugin registers its options.
    connection_loader.get("ssh", class_only=True)
    become_loader.get("sudo", class_only=True)
    everyone = [host.name for host in inventory.get_hosts("all")]
    inventory.subset(context.CLIARGS.get("subset"))
    result = {"everyone": everyone, "hosts": [entry(host) for host in inventory.get_hosts("all")]}
except AnsibleError as error:
    result = {"error": str(error).split("\n\n")[0]}

with os.fdopen(3, "w") as output:
    json.dump(result, output)
