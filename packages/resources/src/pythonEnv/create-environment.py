# usage: python -I - PATH CACHE [--requirement FILE] [REQUIREMENT...]
# Creates a virtual environment in the empty directory PATH. If pip resolves the requirements to the same wheels as for
# a copy in CACHE, that copy is used instead of installing them. Must run on Python 3.6.
import contextlib
import fcntl
import hashlib
import importlib.util
import json
import os
import re
import shutil
import subprocess
import sys
import sysconfig
import tempfile
import venv
import zipfile
import zlib
from pathlib import Path

MAX_COPIES = 3
MAX_COPY_BYTES = 512 << 20
VERSION = '%d.%d' % sys.version_info[:2]
SITE = 'python%s/site-packages' % VERSION
INSTALL = ['-m', 'pip', '--disable-pip-version-check', '--no-input', 'install']
path, cache, requested = Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3:]
# Other paths do not fit on a #! line.
is_plain_path = re.fullmatch(r'[\w./@+-]{1,100}', str(path)) is not None
# Packages appear in one rename, so that an interrupted run leaves none half-written.
staged = path / '.rolecall-staged'


def run(*argv, **options):
    subprocess.run([str(arg) for arg in argv], check=True, **options)


def copy(source, target):
    run('cp', '-RPpT', '--reflink=auto', source, target)


def shebang(environment):
    return os.fsencode('#!%s/bin/python' % environment)


def seed_wheels():
    """Returns the wheels that ensurepip would install, or None if that is not certain."""
    module = importlib.util.find_spec('ensurepip')
    if not is_plain_path or module is None or module.origin is None:
        return None
    directory = Path(sysconfig.get_config_var('WHEEL_PKG_DIR') or Path(module.origin).with_name('_bundled'))
    names = ['pip'] if sys.version_info >= (3, 12) else ['pip', 'setuptools']
    matches = [list(directory.glob(name + '-*.whl')) for name in names]
    return [found[0] for found in matches] if all(len(found) == 1 for found in matches) else None


def seed(wheels):
    """Unpacks pip. ensurepip takes seconds, because it compiles pip twice and all of setuptools."""
    for wheel in wheels:
        with zipfile.ZipFile(str(wheel)) as archive:
            archive.extractall(str(staged))
    for name in 'pip', 'pip3', 'pip' + VERSION:
        script = path / 'bin' / name
        script.write_bytes(shebang(path) + b'\nfrom pip._internal.cli.main import main\nraise SystemExit(main())\n')
        script.chmod(0o755)
    staged.rename(path / 'lib' / SITE)


def install(environment, *options, **process):
    """Returns the hashes of the chosen wheels, or None if anything comes from source code, a path or a URL."""
    with tempfile.NamedTemporaryFile() as report:
        run(environment / 'bin/python', *INSTALL, '--report', report.name, *options, *requested, **process)
        items = json.load(report)['install']
    sources = [item['download_info'] for item in items]
    if any(item['is_direct'] for item in items) or not all(source['url'].endswith('.whl') for source in sources):
        return None
    hashes = [source.get('archive_info', {}).get('hash') for source in sources]
    return sorted(hashes) if all(hashes) else None


def files_in(tree):
    files = (os.path.join(parent, name) for parent, _, names in os.walk(os.fsencode(tree)) for name in names)
    return sorted(file for file in files if not os.path.islink(file))


def checksum(tree):
    """Detects accidental damage, such as from a power cut. Only the owner can write to the cache."""
    value = 0
    for name in files_in(tree):
        with open(name, 'rb', 0) as file:
            value = zlib.crc32(file.read(), zlib.crc32(name, value))
    return value


def find_entry(wheels):
    """Locks the cache, and returns the place for these requirements. Whether its copy is current is up to pip."""
    with contextlib.suppress(OSError):
        if cache.stat().st_uid == os.geteuid():
            cache.chmod(0o700)
            fcntl.flock(os.open(str(cache), os.O_RDONLY), fcntl.LOCK_EX | fcntl.LOCK_NB)
            listed = [Path(requested[1]).read_bytes(), *requested[2:]] if requested[0] == '--requirement' else requested
            settings = sorted(item for item in os.environ.items() if item[0].startswith(('PIP_', 'PYTHON')))
            seeds = [(wheel, wheel.stat().st_mtime) for wheel in wheels]
            return cache / hashlib.sha256(ascii([sys.executable, sys.version, seeds, settings, listed]).encode()).hexdigest()


def current_manifest(entry):
    """Returns the entry's manifest if its copy is intact and has the wheels that pip would install now."""
    with contextlib.suppress(OSError, ValueError, subprocess.CalledProcessError):
        manifest = json.loads((entry / 'manifest').read_text())
        if manifest['checksum'] != checksum(entry / 'env'):
            return None
        unchanging = dict(os.environ, PYTHONDONTWRITEBYTECODE='1')
        if manifest['wheels'] == install(entry / 'env', '--dry-run', '--ignore-installed', '--quiet', env=unchanging):
            return manifest


def reuse(entry, origin):
    for script in (entry / 'env/bin').iterdir():
        target = path / 'bin' / script.name
        if not os.path.lexists(str(target)):
            copy(script, target)
            if target.is_file() and target.read_bytes().startswith(shebang(origin)):
                target.write_bytes(target.read_bytes().replace(shebang(origin), shebang(path), 1))
    # Wheels may also have data files and headers.
    others = [*(entry / 'env').iterdir(), *(entry / 'env/lib').iterdir(), *(entry / 'env/lib' / SITE).parent.iterdir()]
    handled = {'bin', 'pyvenv.cfg', 'lib', 'lib/python' + VERSION, 'lib/' + SITE}
    for other in others:
        name = str(other.relative_to(entry / 'env'))
        if name not in handled and not other.is_symlink():
            copy(other, path / name)
    copy(entry / 'env/lib' / SITE, staged)
    staged.rename(path / 'lib' / SITE)
    os.utime(str(entry))
    print('Reused the packages that were installed for %s' % origin)


def store(entry, wheels):
    shutil.rmtree(str(entry), ignore_errors=True)
    size = sum(map(os.path.getsize, files_in(path)))
    if not wheels or size > min(MAX_COPY_BYTES, shutil.disk_usage(str(cache)).free / 10):
        return
    for old in sorted(cache.iterdir(), key=os.path.getmtime, reverse=True)[MAX_COPIES - 1:]:
        shutil.rmtree(str(old))
    entry.mkdir()
    copy(path, entry / 'env')
    (entry / 'manifest').write_text(json.dumps({'origin': str(path), 'wheels': wheels, 'checksum': checksum(entry / 'env')}))


def install_with_cache(entry, seeds):
    manifest = current_manifest(entry)
    if manifest:
        return reuse(entry, manifest['origin'])
    seed(seeds)
    wheels = install(path)
    try:
        store(entry, wheels)
    except (OSError, subprocess.CalledProcessError) as error:
        print('Could not keep a copy for later environments: %s' % error)


def create():
    seeds = seed_wheels()
    pip_version = int(re.match(r'pip-(\d+)', seeds[0].name).group(1)) if seeds else 0
    if pip_version < 21 or sys.implementation.name != 'cpython' or 't' in sys.abiflags:
        run(sys.executable, '-m', 'venv', path)
    else:
        venv.create(str(path), symlinks=True)
        # Older versions have no stable --report. A separate lib64 would hold packages too.
        can_reuse = requested and pip_version >= 23 and (path / 'lib64').is_symlink()
        entry = can_reuse and find_entry(seeds)
        if entry:
            return install_with_cache(entry, seeds)
        seed(seeds)
    if requested:
        run(path / 'bin/python', *INSTALL, *requested)


try:
    create()
except subprocess.CalledProcessError as failure:
    sys.exit(failure.returncode)
finally:
    shutil.rmtree(str(staged), ignore_errors=True)
