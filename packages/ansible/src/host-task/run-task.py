"""Runs an Ansible module for an `ansible.task` resource.

Standard input is JSON; run-module.ts describes it. The result goes to a file, because output is copied to the run's log.
In check mode it is printed.
"""
import sys

try:
    import base64
    import json
    import os
    import pwd
    import runpy
    import shutil
    import tempfile
    import traceback
except ImportError as error:
    sys.exit(f"Ansible modules need Python's standard library, but {error.name} is missing: install the package python3")

# An agent that restarts during a task takes the exit code 0 for success, without evaluating the result.
EXIT_CODE = 75
FILE_PLACEHOLDER = "\ue002file\ue002"
BINARY_MARKER = "\ue002base64\ue002"
MAX_DIFF_BYTES = 100_000


def become(name):
    user = pwd.getpwnam(name)
    os.initgroups(name, user.pw_gid)
    os.setgid(user.pw_gid)
    os.setuid(user.pw_uid)
    os.environ.update(HOME=user.pw_dir, USER=name, LOGNAME=name, SHELL=user.pw_shell)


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
    print(json.dumps({"changed": True, "diff": diff}))
    sys.exit(0)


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
    is_check = request["arguments"]["_ansible_check_mode"]
    if is_check:  # Otherwise a module may create ~/.ansible.
        request["arguments"]["_ansible_tmpdir"] = folder
    archive = write(os.path.join(folder, "module.zip"), base64.b64decode(request["code"]), 0o600)
    arguments = json.dumps({"ANSIBLE_MODULE_ARGS": request["arguments"]})
    if request.get("file") is not None:
        text = request["file"]
        content = base64.b64decode(text[len(BINARY_MARKER) :]) if text.startswith(BINARY_MARKER) else text.encode()
        path = write(os.path.join(folder, "file"), content, 0o700)
        if request["module"].endswith(".synchronize"):
            request["arguments"].pop("use_ssh_args", None)
            request["arguments"]["src"] = unpack_source(path, os.path.join(folder, "source"))
            arguments = json.dumps({"ANSIBLE_MODULE_ARGS": request["arguments"]})
        elif is_check:
            check_copy(request["arguments"], content)
        arguments = arguments.replace(json.dumps(FILE_PLACEHOLDER)[1:-1], path)
    sys.path.insert(0, archive)
    sys.argv = [request["module"]]
    from ansible.module_utils import basic

    basic._ANSIBLE_ARGS = arguments.encode()
    # Ansible 2.19 and later require a serialization profile.
    basic._ANSIBLE_PROFILE = "legacy"
    known = {"_module_fqn": request["module"], "_modlib_path": archive}
    runpy.run_module(request["module"], init_globals=known, run_name="__main__", alter_sys=True)


def child(request):
    if "result" in request:
        output = os.open(request["result"], os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
        os.dup2(output, 1)
        os.dup2(output, 2)
    user = request.get("user")
    become(user or "root")
    os.chdir("/" if user else "/root")
    folder = tempfile.mkdtemp(prefix="rolecall-task-")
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
