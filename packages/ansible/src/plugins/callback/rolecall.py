import json
import os
import re
import socket
import sys
import time

from ansible.errors import AnsibleError
from ansible.playbook.play import Play
from ansible.plugins.callback import CallbackBase

DOCUMENTATION = """
name: rolecall
type: notification
short_description: Record the run in Rolecall
description:
  - Sends the name, location and outcome of each task. It never sends arguments, loop items, output or messages.
"""

TIMEOUT_SECONDS = 300
# Within the limits of AnsibleResult in the protocol.
MAX_TEXT_BYTES = 250
MAX_DELEGATES = 100


def send(**message):
    with socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(TIMEOUT_SECONDS)
        connection.connect(os.environ["ROLECALL_ANSIBLE_SOCKET"])
        connection.sendall(json.dumps({"type": "callback", **message}).encode() + b"\n")
        return json.loads(connection.makefile("rb").readline())


def shorten(text):
    return re.sub(r"[\x00-\x1f]+", " ", str(text)).encode(errors="replace")[:MAX_TEXT_BYTES].decode(errors="ignore")


def describe(task):
    """Takes the name from the source, because an expanded template may hold a secret."""
    name = (task.get_ds() or {}).get("name") or (task.action if re.fullmatch(r"[\w.]+", task.action) else "unnamed")
    location = re.fullmatch(r"(/.+):([1-9]\d*)", task.get_path() or "")
    file, line = (os.path.relpath(location[1]), int(location[2])) if location else ("command line", 1)
    return {"task": shorten(name), "file": shorten(file), "line": line}


def host_and_task(result):
    """These attributes lost their underscores in 2.19."""
    return (result.host.name, result.task) if hasattr(result, "task") else (result._host.name, result._task)


def uses_agent(connection):
    name = connection.removeprefix("ansible.legacy.")
    return name == "rolecall" or (name == "ssh" and os.environ.get("ROLECALL_ANSIBLE_ALLOW_SSH") != "1")


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "rolecall"
    CALLBACK_NEEDS_ENABLED = False

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.disabled = "ROLECALL_ANSIBLE_SOCKET" not in os.environ
        self.later_plays = []
        self.play_id = None
        self.hostvars = {}
        self.settings = {}
        self.started = {}
        self.delegates = {}

    def v2_playbook_on_start(self, playbook):
        self.later_plays = playbook.get_plays()[1:]

    def v2_playbook_on_play_start(self, play):
        """Reserves hosts early, so that a refusal comes before any change. The controller checks each contact too."""
        # A play with `serial` starts once for each batch.
        if play._uuid == self.play_id:
            return
        manager = play.get_variable_manager()
        variables = manager.get_vars(play=play)
        self.play_id, self.hostvars, self.settings = play._uuid, variables["hostvars"], {}
        names = self.agent_hosts(play, variables)
        known = {*variables["groups"], *variables["groups"]["all"]}
        while self.later_plays:
            later = self.later_plays.pop()
            pattern = ",".join(map(str, later.hosts)) if isinstance(later.hosts, list) else str(later.hosts)
            # Other patterns, and the play's vars_files, may depend on what the earlier plays do.
            if all(part.strip(" !&") in known for part in re.split("[,:]", pattern)):
                bare = Play.load({"hosts": pattern}, variable_manager=manager, loader=play.get_loader())
                names += self.agent_hosts(later, {**later.vars, **manager.get_vars(play=bare)})
        if send(hosts=[self.target(name) for name in dict.fromkeys(names)]).get("stop", True):
            # Ansible turns any ordinary exception in a callback into a warning. The CLI prints the reason.
            sys.exit(1)

    def v2_runner_on_start(self, host, task):
        self.started[host.name] = time.monotonic()

    def v2_runner_item_on_ok(self, result):
        self.note_delegate(result)

    def v2_runner_item_on_failed(self, result):
        self.note_delegate(result)

    def v2_runner_on_ok(self, result):
        self.report_success(result)

    def v2_runner_on_failed(self, result, ignore_errors=False):
        if ignore_errors:
            self.report_success(result, " (failure ignored)")
        else:
            self.report(result, "failed")

    def v2_runner_on_skipped(self, result):
        self.report(result, "skipped")

    def v2_runner_on_unreachable(self, result):
        self.report(result, "unreachable")

    def v2_playbook_on_stats(self, stats):
        def hosts_with(count):
            return [self.target(name) for name in stats.processed if stats.summarize(name)[count]]

        send(recap={"failed": hosts_with("failures"), "unreachable": hosts_with("unreachable")})

    def report_success(self, result, remark=""):
        _, task = host_and_task(result)
        if result.is_changed() and task.check_mode is True:
            self.report(result, "ok", remark + " (would change)")
        else:
            self.report(result, "changed" if result.is_changed() else "ok", remark)

    def report(self, result, outcome, remark=""):
        host, task = host_and_task(result)
        self.note_delegate(result)
        now = time.monotonic()
        fields = describe(task)
        fields["task"] += remark
        fields["durationMs"] = round((now - self.started.pop(host, now)) * 1000)
        fields["delegates"] = [self.target(name) for name in sorted(self.delegates.pop(host, []))[:MAX_DELEGATES]]
        send(result={**fields, "host": self.target(host), "outcome": outcome})

    def note_delegate(self, result):
        host, task = host_and_task(result)
        if task.delegate_to:
            self.delegates.setdefault(host, set()).add(str(task.delegate_to))

    def agent_hosts(self, play, variables):
        """Returns the play's hosts that are reached through agents, and warns about those that bypass them."""
        names = []
        for name in variables["ansible_play_hosts_all"]:
            chosen = variables.get("ansible_connection") or self.setting(name, "ansible_connection") or play.connection
            connection = str(chosen)
            if uses_agent(connection):
                names.append(name)
            elif connection.split(".")[-1] != "local" and "{" not in connection:
                self._display.warning(f"The connection {connection} to {name} bypasses Rolecall's freezes and locks")
        return names

    def target(self, name):
        port = self.setting(name, "ansible_ssh_port") or self.setting(name, "ansible_port") or ""
        return {
            "enrolledName": self.setting(name, "rolecall_host"),
            "name": name,
            "address": self.setting(name, "ansible_ssh_host") or self.setting(name, "ansible_host") or name,
            "port": int(port) if port.isdigit() else None,
            "withoutAgent": not uses_agent(self.setting(name, "ansible_connection") or "rolecall"),
        }

    def setting(self, name, variable):
        """Returns a host's variable as text, or None if it is unset or cannot be evaluated yet."""
        if name not in self.settings:
            self.settings[name] = (self.hostvars[name] if name in self.hostvars else {}, {})
        variables, values = self.settings[name]
        if variable not in values:
            try:
                values[variable] = str(variables[variable]) if variables.get(variable) else None
            except AnsibleError:
                values[variable] = None
        return values[variable]
