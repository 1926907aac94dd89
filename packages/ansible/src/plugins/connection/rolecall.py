import base64
import contextlib
import io
import json
import multiprocessing
import os
import shlex
import shutil
import socket
import tempfile
import time
import uuid

from ansible.errors import AnsibleConnectionFailure, AnsibleError, AnsibleFileNotFound
from ansible.module_utils.common.text.converters import to_bytes, to_text
from ansible.plugins.connection import ConnectionBase
from ansible.utils.display import Display

DOCUMENTATION = """
name: rolecall
short_description: Run tasks through Rolecall's agents
description:
  - Used by C(controller ansible) and C(controller ansible-playbook). It reads the same settings as the ssh plugin.
options:
  enrolled_name:
    description: The host's name in Rolecall, if it differs from its name in the inventory.
    type: string
    vars: [{name: rolecall_host}]
  inventory_name:
    description: Set by Rolecall's vars plugin.
    type: string
    vars: [{name: rolecall_inventory_name}]
  host:
    description: Identifies a host whose inventory name is not enrolled.
    type: string
    vars: [{name: inventory_hostname}, {name: ansible_host}, {name: ansible_ssh_host}]
  port:
    description: An address with a port other than 22 identifies no host, because the port may be forwarded.
    type: int
    ini: [{section: defaults, key: remote_port}]
    env: [{name: ANSIBLE_REMOTE_PORT}]
    vars: [{name: ansible_port}, {name: ansible_ssh_port}]
    keyword: [{name: port}]
  remote_user:
    description: The user who runs the commands. Defaults to root.
    type: string
    ini: [{section: defaults, key: remote_user}]
    env: [{name: ANSIBLE_REMOTE_USER}]
    vars: [{name: ansible_user}, {name: ansible_ssh_user}]
    cli: [{name: user}]
    keyword: [{name: remote_user}]
  pipelining:
    description: Sends modules on standard input instead of copying them to the host.
    type: boolean
    default: false
    ini:
      - {section: defaults, key: pipelining}
      - {section: connection, key: pipelining}
      - {section: ssh_connection, key: pipelining}
    env: [{name: ANSIBLE_PIPELINING}, {name: ANSIBLE_SSH_PIPELINING}]
    vars: [{name: ansible_pipelining}, {name: ansible_ssh_pipelining}]
  use_tty:
    description: Gives a terminal to commands that have no input.
    type: boolean
    default: true
    ini: [{section: ssh_connection, key: usetty}]
    env: [{name: ANSIBLE_SSH_USETTY}]
    vars: [{name: ansible_ssh_use_tty}]
  timeout:
    description: Seconds to wait for privilege escalation.
    type: integer
    default: 10
    ini: [{section: defaults, key: timeout}, {section: ssh_connection, key: timeout}]
    env: [{name: ANSIBLE_TIMEOUT}, {name: ANSIBLE_SSH_TIMEOUT}]
    vars: [{name: ansible_ssh_timeout}]
    cli: [{name: timeout}]
  may_disconnect:
    description: Keeps firewall rules that cut the agent off from the controller.
    type: boolean
    default: false
    vars: [{name: rolecall_may_disconnect}]
  ssh_args: {description: Always empty. C(synchronize) reads it.}
  ssh_common_args: {description: Always empty. C(synchronize) reads it.}
  ssh_extra_args: {description: Always empty. C(synchronize) reads it.}
"""

# MAX_EXCHANGE_BYTES in the protocol.
CHUNK_BYTES = 168 * 1024
# A longer command may not fit in one message with a chunk of input.
SHORT_COMMAND = 2048
SOCKET_TIMEOUT_SECONDS = 300

display = Display()


class RemoteProcess:
    """A process on a host. It starts with the first exchange, and the CLI hangs up on it when the socket closes."""

    def __init__(self, stream, target, start, stdout):
        self.stream = stream
        self.target = target
        self.start = start
        self.id = uuid.uuid4().hex
        self.stdout = stdout
        self.stderr = io.BytesIO()
        self.input_at = 0
        self.exit_code = None

    def exchange(self, **request):
        request.update(process=self.id, stdoutAt=self.stdout.tell(), stderrAt=self.stderr.tell())
        if self.start:
            request["start"], self.start = self.start, None
        try:
            self.stream.write(to_bytes(json.dumps({"type": "exchange", "target": self.target, "request": request})))
            self.stream.write(b"\n")
            self.stream.flush()
            response = json.loads(self.stream.readline())
        except (OSError, ValueError) as error:
            raise AnsibleConnectionFailure(f"Lost the connection to Rolecall: {error}") from error
        if "error" in response:
            raise AnsibleConnectionFailure(response["error"])
        self.stdout.write(base64.b64decode(response["stdout"]))
        self.stderr.write(base64.b64decode(response["stderr"]))
        self.input_at = response["inputAt"]
        self.exit_code = response["exitCode"]

    def write(self, data, last=False):
        if self.start and len(self.start["command"]) > SHORT_COMMAND:
            self.exchange()
        chunk = {"at": self.input_at, "bytes": base64.b64encode(data).decode(), "last": last}
        while self.exit_code is None:
            self.exchange(input=chunk, **({"waitFor": "exit"} if last else {}))
            if self.input_at == chunk["at"] + len(data):
                return

    def communicate(self, source):
        """Sends all of a file, and waits for the exit."""
        chunk = source.read(CHUNK_BYTES)
        for following in iter(lambda: source.read(CHUNK_BYTES), b""):
            self.write(chunk)
            chunk = following
        self.write(chunk, last=True)
        while self.exit_code is None:
            self.exchange(waitFor="exit")


class Connection(ConnectionBase):
    # `synchronize` only accepts the transports that it knows.
    transport = "ssh"
    has_pipelining = True

    def set_options(self, *args, **kwargs):
        """Each task has a process of its own, so this environment only reaches the rsync that the task may start."""
        super().set_options(*args, **kwargs)
        programs = os.environ.get("ROLECALL_ANSIBLE_PROGRAMS")
        if programs and multiprocessing.parent_process():
            os.environ["ROLECALL_ANSIBLE_TARGET"] = json.dumps(self._target())
            os.environ["PATH"] = os.pathsep.join(dict.fromkeys([programs, *os.get_exec_path()]))

    def _connect(self):
        self._connected = True
        return self

    def reset(self):
        """Every command is a new login, so there is nothing to reset."""

    def close(self):
        self._connected = False

    def exec_command(self, cmd, in_data=None, sudoable=True):
        super().exec_command(cmd, in_data=in_data, sudoable=sudoable)
        command = to_text(cmd)
        tty = bool(sudoable and not in_data and self.get_option("use_tty"))
        with self._open(command, io.BytesIO(), tty) as process:
            streams = (process.stdout, process.stderr)
            preambles = [b"", b""]
            if sudoable and self.become and self.become.success and self.become.success in command:
                preambles = self._escalate(process)
            offsets = [stream.tell() for stream in streams]
            process.communicate(io.BytesIO(to_bytes(in_data or b"")))
        stdout, stderr = (preambles[i] + streams[i].getvalue()[offsets[i] :] for i in (0, 1))
        return process.exit_code, stdout, stderr

    def put_file(self, in_path, out_path):
        super().put_file(in_path, out_path)
        if not os.path.exists(to_bytes(in_path)):
            raise AnsibleFileNotFound(f"file or module does not exist: {to_text(in_path)}")
        with open(to_bytes(in_path), "rb") as source:
            # As with sftp, a new file is no more readable than its source.
            mask = ~os.fstat(source.fileno()).st_mode & 0o077 | 0o022
            self._transfer(f"umask {mask:03o} && cat >", out_path, source, io.BytesIO())

    def fetch_file(self, in_path, out_path):
        super().fetch_file(in_path, out_path)
        destination = os.path.realpath(to_bytes(out_path))
        # A failed transfer must not destroy an earlier copy.
        with tempfile.TemporaryFile(dir=os.path.dirname(destination)) as received:
            quoted = shlex.quote(to_text(in_path))
            self._transfer(f"stat -L -c mode=%a -- {quoted} && cat <", in_path, io.BytesIO(), received)
            received.seek(0)
            # The user's shell may print something first. As with sftp, a private file stays private.
            mode = next(int(line[5:], 8) for line in received if line.startswith(b"mode=")) & 0o777 | 0o200
            with open(destination, "wb", opener=lambda path, flags: os.open(path, flags, mode)) as output:
                shutil.copyfileobj(received, output)

    def _transfer(self, command, path, source, destination):
        with self._open(f"{command} {shlex.quote(to_text(path))}", destination) as process:
            process.communicate(source)
        if process.exit_code != 0:
            raise AnsibleError(f"failed to transfer file {to_text(path)}: {to_text(process.stderr.getvalue())}")

    def _target(self):
        return {
            "enrolledName": self.get_option("enrolled_name"),
            "name": self.get_option("inventory_name"),
            "address": self.get_option("host"),
            "port": self.get_option("port"),
            "hasUser": bool(self.get_option("remote_user")),
        }

    @contextlib.contextmanager
    def _open(self, command, stdout, tty=False):
        target = self._target()
        start = {"command": command, "user": self.get_option("remote_user") or "root", "tty": tty}
        if self.get_option("may_disconnect"):
            start["mayDisconnect"] = True
        display.vvv(f"EXEC as {start['user']}: {command}", host=target["name"])
        with socket.socket(socket.AF_UNIX) as connection:
            connection.settimeout(SOCKET_TIMEOUT_SECONDS)
            try:
                connection.connect(os.environ["ROLECALL_ANSIBLE_SOCKET"])
            except (KeyError, OSError) as error:
                raise AnsibleConnectionFailure("This connection needs a running `controller ansible-playbook`") from error
            with connection.makefile("rwb") as stream:
                yield RemoteProcess(stream, target, start, stdout)

    def _escalate(self, process):
        """Answers the password prompt. Returns stdout and stderr so far, without the prompt and the success marker."""
        become = self.become
        streams = (process.stdout, process.stderr)
        kept, offsets = [b"", b""], [0, 0]
        succeeded = answered = False
        process.exchange(waitFor="output")
        deadline = time.monotonic() + self.get_option("timeout") + 2
        while True:
            prompted = False
            for i, stream in enumerate(streams):
                for line in io.BytesIO(stream.getvalue()[offsets[i] :]):
                    if succeeded:
                        break
                    if become.expect_prompt() and become.check_password_prompt(line):
                        prompted = True
                    elif not line.endswith(b"\n"):
                        break
                    elif become.check_success(line):
                        succeeded = True
                    else:
                        self._check_password_errors(line)
                        kept[i] += line
                    offsets[i] += len(line)
            if succeeded or process.exit_code is not None:
                return [kept[i] + streams[i].getvalue()[offsets[i] :] for i in (0, 1)]
            if prompted:
                password = become.get_option("become_pass", playcontext=self._play_context)
                if answered or not password:
                    raise AnsibleError(f"{'Incorrect' if answered else 'Missing'} {become.name} password")
                process.write(to_bytes(password) + b"\n")
                answered = True
            elif time.monotonic() > deadline:
                raise AnsibleConnectionFailure("Timeout waiting for privilege escalation prompt")
            else:
                process.exchange(waitFor="output")

    def _check_password_errors(self, line):
        if self.become.check_incorrect_password(line):
            raise AnsibleError(f"Incorrect {self.become.name} password")
        if self.become.check_missing_password(line):
            raise AnsibleError(f"Missing {self.become.name} password")
