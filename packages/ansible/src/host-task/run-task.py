"""Runs an Ansible module for an `ansible.task` resource.

Standard input is JSON; run-module.ts describes it. The result goes to a file, because output is copied to the run's log.
During a plan it is printed.
"""
import sys

try:
    import base64
    import glob
    import json
    import os
    import pwd
    import re
    import resource
    import shlex
    import shutil
    import subprocess
    import tempfile
    import traceback
except ImportError as error:
    sys.exit(f"Ansible modules need Python's standard library, but {error.name} is missing: install the package python3")

# An agent that restarts during a task takes the exit code 0 for success, without evaluating the result.
EXIT_CODE = 75
FILE_PLACEHOLDER = "\ue002file\ue002"
BINARY_MARKER = "\ue002base64\ue002"
REMOTE_TMP = "~/.ansible/tmp"
MAX_DIFF_BYTES = 100_000
# The text of run-module.py, which items.ts defines in front of this program.
RUN_MODULE = globals()["RUN_MODULE"]


def become(name):
    user = pwd.getpwnam(name)
    os.initgroups(name, user.pw_gid)
    os.setgid(user.pw_gid)
    os.setuid(user.pw_uid)
    os.environ.update(HOME=user.pw_dir, USER=name, LOGNAME=name, SHELL=user.pw_shell)


def read_variables(path):
    try:
        with open(path, errors="surrogateescape") as file:
            lines = re.findall(r"""^[ \t]*(?:export )?(\w+)=(["']?)(.*?)\2$""", file.read(), re.M)
    except FileNotFoundError:
        return {}
    return {name: value for name, _, value in lines}


def log_in(name):
    """Sets the environment and the working directory of an SSH session."""
    variables = {**read_variables("/etc/environment"), **read_variables("/etc/default/locale")}
    if "LANG" in variables:
        os.environ.pop("LC_ALL", None)
    os.environ.update(variables)
    home = os.path.expanduser(f"~{name}")
    os.chdir(home if os.path.isdir(home) else "/")


def has_limits(path):
    with open(path, errors="replace") as file:
        return re.search(r"^[ \t]*[^#\s]+[ \t]+\S+[ \t]+(?!core\b)\w", file.read(), re.M)


def set_limits(name):
    """Sets the resource limits of a login, except that core dumps stay disabled. Node has raised the one on open files."""
    hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(1024, hard), hard))
    paths = filter(os.path.isfile, ["/etc/security/limits.conf", *glob.glob("/etc/security/limits.d/*.conf")])
    if not any(map(has_limits, paths)):  # PAM logs each session.
        return
    listing = ["/usr/bin/prlimit", "--raw", "--noheadings", "--output=RESOURCE,SOFT,HARD"]
    text = subprocess.check_output(["/sbin/runuser", "-u", name, "--", *listing], env={}).decode().lower()
    limits = re.findall(r"^(?!core )(\w+) (\d+|unlimited) (\d+|unlimited)$", text, re.M)
    subprocess.check_call([listing[0], f"--pid={os.getpid()}", *("--%s=%s:%s" % limit for limit in limits)])


def finish(result):
    print(json.dumps(result))
    sys.exit(0)


def write(path, content, mode):
    with os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT, mode), "wb") as file:
        file.write(content)
    return path


def check_copy(arguments, content):
    """Exits if the content differs, as Ansible's action plugin does. The module has no diff, and would create directories."""
    dest = os.path.expanduser(os.path.expandvars(arguments["dest"]))
    if dest.endswith("/") or os.path.isdir(dest):
        dest = os.path.join(dest, arguments["_original_basename"])
    before = b""
    if os.path.exists(dest):
        with open(dest, "rb") as file:
            before = file.read(max(len(content), MAX_DIFF_BYTES) + 1)
        if before == content or str(arguments.get("force")).lower() in ("false", "no", "off", "n", "f", "0"):
            return
    is_text = all(len(side) <= MAX_DIFF_BYTES and b"\0" not in side for side in (before, content))
    diff = {"before": before.decode(errors="replace"), "after": content.decode(errors="replace")} if is_text else {}
    finish({"changed": True, "diff": [diff]})


def check_script(arguments):
    """Exits if Ansible's action plugin would not run the script."""
    creates, removes = arguments.pop("creates", None), arguments.pop("removes", None)
    if creates and os.path.exists(os.path.expandvars(os.path.expanduser(creates))):
        finish({"skipped": True, "msg": f"{creates} exists, matching creates option"})
    if removes and not os.path.exists(os.path.expandvars(os.path.expanduser(removes))):
        finish({"skipped": True, "msg": f"{removes} does not exist, matching removes option"})
    if arguments["_ansible_check_mode"]:
        skipped = {"skipped": True, "msg": "Check mode is not supported for this task."}
        finish({"changed": True} if creates or removes else skipped)


def command_for(request, arguments, folder):
    """Returns the command line and the standard input of the module."""
    python, style = shlex.split(request.get("interpreter", "")), request.get("style")
    if style is None:
        options = [] if python or "PYTHONPATH" in request["environment"] else ["-I"]
        given = {"zip": request["code"], "name": request["module"], "arguments": arguments}
        # With -c, Python would import from the working directory.
        program = write(os.path.join(folder, "run-module.py"), RUN_MODULE.encode(), 0o600)
        return [*(python or [sys.executable]), *options, program], json.dumps(given).encode()
    if arguments["_ansible_check_mode"] and "result" not in request:
        finish({"skipped": True})  # Nothing makes such a module respect check mode.
    code = base64.b64decode(request["code"])
    shebang = shlex.split(code[2:].split(b"\n")[0].decode()) if code.startswith(b"#!") else []
    if shebang and os.path.basename(shebang[0]) == "python":
        shebang[:1] = python or [sys.executable]
    pairs = "".join(f"{name}={shlex.quote(str(value))} " for name, value in arguments.items())
    path = write(os.path.join(folder, "args"), (pairs if style == "pairs" else json.dumps(arguments)).encode(), 0o600)
    return [*shebang, write(os.path.join(folder, "module"), code, 0o700), path], b""


def execute(argv, stdin, folder):
    # A daemon that the module starts could keep a pipe open.
    with tempfile.TemporaryFile(dir=folder) as out, tempfile.TemporaryFile(dir=folder) as err:
        try:
            code = subprocess.run(argv, input=stdin, stdout=out, stderr=err).returncode
        except FileNotFoundError:
            finish({"failed": True, "rc": 127, "msg": f"The module interpreter {argv[0]!r} was not found."})
        out.seek(0)
        err.seek(0)
        return code, out.read().decode(errors="replace"), err.read().decode(errors="replace")


def message_of(summary):
    """Since Ansible 2.19, modules report errors and warnings as objects."""
    return summary["event"]["msg"] if isinstance(summary, dict) and "event" in summary else summary


def result_of(code, stdout, stderr):
    """Returns the last JSON object in the output, because libraries may print other things."""
    result, end = None, 0
    for start in (match.end() for match in re.finditer(r"(?m)^[ \t]*(?=\{)", stdout)):
        try:
            if start >= end:
                result, end = json.JSONDecoder().raw_decode(stdout, start)
        except ValueError:
            continue
    if result is None:
        reason = re.sub(r"^[\w.]*(Error|Exception): ", "", stderr.strip().split("\n")[-1]) or "it printed no result"
        result = {"failed": True, "rc": code, "module_stdout": stdout, "module_stderr": stderr, "exception": reason}
    if result.get("exception"):
        result["exception"] = message_of(result["exception"])
        result.setdefault("msg", f"Task failed: Module failed: {result['exception']}")
    if isinstance(result.get("warnings"), list):
        result["warnings"] = [message_of(warning) for warning in result["warnings"]]
    return result


def unpack_source(path, folder):
    """Restores the source of a `synchronize` task, and returns its path."""
    import tarfile

    with tarfile.open(path) as archive:
        # Newer Pythons would drop owners, modes and absolute links.
        archive.extraction_filter = lambda member, _: member
        archive.extractall(folder)
        for link in filter(tarfile.TarInfo.issym, archive):
            os.utime(os.path.join(folder, link.name), (link.mtime, link.mtime), follow_symlinks=False)
        return os.path.join(folder, archive.pax_headers["ROLECALL.source"])


def run(request, folder):
    arguments = {**request["arguments"], "_ansible_module_name": request["module"].split(".")[-1]}
    if arguments["_ansible_check_mode"]:  # Otherwise a module may create ~/.ansible.
        arguments["_ansible_tmpdir"] = folder
    elif os.access(os.path.expanduser("~"), os.W_OK):
        arguments["_ansible_remote_tmp"] = REMOTE_TMP
    if request.get("action") == "script":
        check_script(arguments)
    if request.get("file") is not None:
        text = request["file"]
        if text.startswith(BINARY_MARKER):
            content = base64.b64decode(text[len(BINARY_MARKER) :])
        else:
            content = text.encode(errors="surrogateescape")
        # Some programs for `validate` go by the extension.
        extension = re.search(r"(\.[A-Za-z0-9]+)?$", str(arguments.get("dest"))).group()
        path = write(os.path.join(folder, f".source{extension}"), content, 0o700)
        if request["module"].endswith(".synchronize"):
            arguments.pop("use_ssh_args", None)
            arguments["dest"] = os.path.expanduser(arguments["dest"])
            arguments["src"] = unpack_source(path, os.path.join(folder, "source"))
        elif arguments["_ansible_check_mode"]:
            check_copy(arguments, content)
        arguments = json.loads(json.dumps(arguments).replace(json.dumps(FILE_PLACEHOLDER)[1:-1], path))
    finish(result_of(*execute(*command_for(request, arguments, folder), folder)))


def make_folder(request):
    """Prefers Ansible's directory, because a file loses its ACLs if its new content comes from another file system."""
    if "result" in request and not request.get("user"):
        try:
            os.makedirs(os.path.expanduser(REMOTE_TMP), 0o700, exist_ok=True)
            return tempfile.mkdtemp(prefix="rolecall-task-", dir=os.path.expanduser(REMOTE_TMP))
        except OSError:
            pass  # The home directory may be read-only or full.
    return tempfile.mkdtemp(prefix="rolecall-task-")


def child(request):
    if "result" in request:
        output = os.open(request["result"], os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
        os.dup2(output, 1)
        os.dup2(output, 2)
    user = request.get("user")
    os.chdir("/" if user else "/root")
    if "login" in request:
        log_in(request["login"])
        if "result" in request:
            set_limits(user or "root")
    become(user or "root")
    folder = make_folder(request)
    os.environ.update(request["environment"])
    try:
        run(request, folder)
    finally:
        shutil.rmtree(folder, ignore_errors=True)


request = json.load(sys.stdin)
if os.fork() == 0:
    try:
        child(request)
    except Exception:
        traceback.print_exc()
    sys.exit(0)
os.wait()
sys.exit(EXIT_CODE)
