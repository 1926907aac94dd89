"""Packs the files that a `synchronize` task sends. Prints the archive in base64, or an error.

rsync chooses the files, so that the excluded ones never leave this machine.
"""
import base64
import gzip
import io
import json
import os
import re
import shlex
import subprocess
import sys
import tarfile
import tempfile

from ansible.parsing.dataloader import DataLoader

MAX_MEGABYTES = 8


def find_source(request):
    source = request["src"]
    if source.startswith("/"):
        return source
    loader = DataLoader()
    loader.set_basedir(request["playbookDirectory"])
    return loader.path_dwim_relative(request["owner"], "files", source) + ("/" if source.endswith("/") else "")


def list_names(source, options):
    with tempfile.TemporaryDirectory() as empty:
        argv = ["rsync", "--dry-run", "--archive", "--out-format=>%n", *options, source, f"{empty}/new/"]
        result = subprocess.run(argv, capture_output=True, check=False)
    if result.returncode != 0:
        raise OSError(result.stderr.decode(errors="replace").partition("\n")[0])
    lines = [line[1:].rstrip(b"/") for line in result.stdout.split(b"\n") if line.startswith(b">")]
    return [os.fsdecode(re.sub(rb"\\#([0-7]{3})", lambda code: bytes([int(code[1], 8)]), line)) for line in lines]


def pack(request):
    source = find_source(request)
    options = shlex.split(" ".join(request["options"]))
    parent, name = os.path.split(source)
    output = io.BytesIO()
    settings = {"dereference": "--copy-links" in options, "pax_headers": {"ROLECALL.source": f"./{name}"}}
    with tarfile.open(fileobj=output, mode="w", **settings) as archive:
        for member in list_names(source, options):
            path = os.path.join(parent, member)
            status = os.stat(path, follow_symlinks=archive.dereference)
            if os.path.isfile(path) and not status.st_mode & 0o044:
                raise OSError(f"only its owner may read {member}, but Rolecall would store it in plain text")
            if output.tell() + status.st_size > MAX_MEGABYTES * 2**20:
                raise OSError(f"it is larger than {MAX_MEGABYTES} MB")
            if not (os.path.isfile(path) or os.path.isdir(path) or os.path.islink(path)):
                raise OSError(f"{member} is a special file")
            archive.add(path, member, recursive=False)
        if not archive.getmembers():
            raise OSError("it is excluded")
    return base64.b64encode(gzip.compress(output.getvalue(), mtime=0)).decode()


try:
    json.dump({"archive": pack(json.load(sys.stdin))}, sys.stdout)
except OSError as error:
    json.dump({"error": str(error)}, sys.stdout)
