# Gives the agent access to dnf's API, because dnf 4 has no machine-readable output.
# Reads a JSON request from stdin, and prints a JSON reply as the last line. Must run on Python 3.6.
import json
import logging
import os
import subprocess
import sys
import tempfile

import dnf
import dnf.callback
import dnf.yum.rpmtrans
import hawkey

# These plugins contact Red Hat's servers and rewrite files, which a plan must not do.
ONLINE_PLUGINS = ["subscription-manager", "product-id", "upload-profile"]


class Failure(Exception):
    def __init__(self, code, message, name=None):
        self.reply = {"code": code, "message": str(message)[-4000:], "name": name}


class Progress(dnf.callback.TransactionProgress):
    """Shows the output of scriptlets, and collects the errors that dnf would only log."""

    def __init__(self):
        super().__init__()
        self.errors = []

    def scriptout(self, output):
        if output:
            print(output.decode(errors="replace") if isinstance(output, bytes) else output, file=sys.stderr)

    def error(self, message):
        self.errors.append(message)


class VerboseTransaction(dnf.yum.rpmtrans.RPMTransaction):
    """dnf discards what rpm logs after the last scriptlet, such as the reason why unpacking failed."""

    def __del__(self):
        for line in self.messages():
            print(line, file=sys.stderr)
        super().__del__()


def override_locks(base, locks, directory):
    path = os.path.join(directory, "versionlock")
    with open(path + ".list", "w") as file:
        file.write("".join(line + "\n" for line in locks))
    with open(path + ".conf", "w") as file:
        file.write("[main]\nlocklist = " + path + ".list\n")
    base.conf.pluginconfpath = list(base.conf.pluginconfpath) + [directory]


def load(base, request, directory):
    """Loads the cached metadata. Returns the optional repositories that have none."""
    writes = request["action"] in ("commit", "download")
    base.conf.read()
    base.conf.substitutions.update_from_etc("/")
    base.conf.assumeyes = True
    base.conf.exit_on_lock = writes
    base.conf.clean_requirements_on_remove = False
    if "locks" in request:
        override_locks(base, request["locks"], directory)
    base.init_plugins(disabled_glob=[] if writes else ONLINE_PLUGINS)
    base.pre_configure_plugins()
    base.read_all_repos()
    base.configure_plugins()
    repositories = list(base.repos.iter_enabled())
    for repository in repositories:
        repository._repo.setSyncStrategy(dnf.repo.SYNC_LAZY if writes else dnf.repo.SYNC_ONLY_CACHE)
    if request["action"] == "updates":
        # An excluded update is still pending. "all" would also turn off the filters of module streams.
        base.conf.disable_excludes = ["main"] + [it.id for it in repositories if not it.includepkgs]
    base.fill_sack(load_available_repos=not request.get("installedOnly"))
    return [repository.id for repository in repositories if not repository.enabled]


def own_architectures(base):
    return [base.conf.substitutions["basearch"], "noarch"]


def name_of(base, package):
    return package.name if package.arch in own_architectures(base) else package.name + ":" + package.arch


def named(base, name):
    name, _, architecture = name.partition(":")
    return base.sack.query().filter(name=name, arch=architecture or own_architectures(base))


def newest(packages):
    best = None
    for package in packages:
        if best is None or package.evr_gt(best):
            best = package
    return best


def preferred(available):
    """A repository with a lower priority number wins, even against newer versions."""
    priority = min((package.repo.priority for package in available), default=None)
    return newest(package for package in available if package.repo.priority == priority)


def candidate(query):
    return newest(filter(None, [newest(query.installed()), preferred(query.available())]))


def not_found(base, name, version):
    versions = sorted(named(base, name).available(), reverse=True)
    providers = sorted({package.name for package in base.sack.query().filter(provides=name)} - {name})
    if providers and not versions and version is None:
        return Failure("virtual", ", ".join(providers[:5]), name)
    return Failure("not_found", ", ".join(package.evr for package in versions[:5]), name)


def request_install(base, name, version, is_upgrade):
    query = named(base, name)
    if any(package.evr == version for package in query.installed()):
        base.sack.add_excludes(query.available())
        base.sack.add_excludes(base.sack.query().available().filter(obsoletes=query.installed()))
    elif is_upgrade:
        base.upgrade(name.replace(":", "."))
    else:
        exact = [package for package in query.available() if package.evr == version]
        package = candidate(query) if version is None else preferred(exact)
        if package is None:
            raise not_found(base, name, version)
        if not package.installed:
            base.package_install(package, strict=True)


def request_provider(base, name):
    query = base.sack.query().filter(provides=name, arch=own_architectures(base))
    names = {it.name for it in query}
    if not query.installed():
        request_install(base, names.pop() if len(names) == 1 else name, None, False)


def side_by_side(base):
    """Returns the names of packages, such as kernels, that may be installed in several versions."""
    return {package.name for package in base.sack.query().installed().filter(provides=base.conf.installonlypkgs)}


def reject_duplicates(base, request):
    requested = {spec["name"] for spec in request["install"]}
    allowed = side_by_side(base)
    names = [name_of(base, it) for it in base.sack.query().installed().duplicated() if it.name not in allowed]
    for name in names:
        if names.count(name) > 1 and ("upgrade" in request or name in requested):
            raise Failure("duplicate", "", name)


def steps_of(base):
    steps, expired, multiple = [], [], side_by_side(base)
    added = {name_of(base, package): package for package in base.transaction.install_set}
    removed = base.transaction.remove_set
    for name, package in added.items():
        old = newest(named(base, name).installed())
        action = "install" if old is None else "downgrade" if package.evr_lt(old) else "upgrade"
        steps.append({"action": action, "name": name, "from": old and old.evr, "to": package.evr})
    for package in removed:
        name = name_of(base, package)
        if package.name in multiple and (name in added or set(named(base, name).installed()) - removed):
            name += "-" + package.evr
            expired.append(name)
        if name not in added:
            steps.append({"action": "remove", "name": name, "from": package.evr, "to": None})
    return {"steps": sorted(steps, key=lambda step: (step["name"], step["from"] or "")), "expired": expired}


def simulate(base, request):
    is_upgrade = "upgrade" in request
    reject_duplicates(base, request)
    base.conf.best = not is_upgrade
    if not is_upgrade:
        base.conf.install_weak_deps = request.get("recommends", False)
    for name in request["remove"]:
        base.sack.add_excludes(named(base, name).available())
        for package in named(base, name).installed():
            base.package_remove(package)
    for spec in sorted(request["install"], key=lambda spec: "version" not in spec):
        if spec["name"] in request.get("mayBeVirtual", []) and not named(base, spec["name"]):
            request_provider(base, spec["name"])
        else:
            request_install(base, spec["name"], spec.get("version"), is_upgrade)
    if request.get("upgrade") == "all":
        base.upgrade_all()
    try:
        base.resolve(allow_erasing=False)
    except dnf.exceptions.DepsolveError:
        if is_upgrade:
            raise
        # The agent decides whether the removals are acceptable.
        base.resolve(allow_erasing=True)
    return steps_of(base)


def check_signature(base, package):
    """Unlike the dnf command, the API installs packages without checking their signatures."""
    result, message = base.package_signature_check(package)
    if result == 1:
        base.package_import_key(package, askcb=lambda *_: True)
        result, message = base.package_signature_check(package)
    if result != 0:
        raise Failure("failed", message, name_of(base, package))


def saved_configuration(base, package):
    """Returns the missing files that the package's last removal renamed to .rpmsave. Older copies do not count."""
    listed = subprocess.check_output(["rpm", "-qcp", "--nosignature", package.localPkg()])
    paths = [it for it in listed.splitlines() if os.path.lexists(it + b".rpmsave") and not os.path.lexists(it)]
    for past in base.history.old() if paths else []:
        if any(it.name == package.name for it in past.packages()):
            start, end = past.beg_timestamp - 1, past.end_timestamp + 1
            return [it for it in paths if start <= os.lstat(it + b".rpmsave").st_ctime <= end]
    return []


def download(base, request):
    """Without keepcache, the next transaction would delete the files even if it did not install them."""
    simulate(base, request)
    base.conf.keepcache = True
    base.download_packages(list(base.transaction.install_set))
    return {}


def commit(base, request):
    if simulate(base, request)["steps"] != request["steps"]:
        raise Failure("changed", "the transaction changed after it was checked")
    packages = list(base.transaction.install_set)
    base.download_packages(packages)
    for package in packages:
        check_signature(base, package)
    if has_changed(base):
        raise Failure("changed", "another program changed packages during the download")
    saved = [path for it in packages if request["isRollback"] for path in saved_configuration(base, it)]
    progress = Progress()
    base.args = ["(rolecall)"]
    dnf.yum.rpmtrans.RPMTransaction = VerboseTransaction
    base.do_transaction(progress)
    for path in saved:
        os.rename(path + b".rpmsave", path)
    # dnf does not always raise an error if rpm could not install a package.
    if set(map(str, packages)) - installed_now(base):
        raise Failure("incomplete", "\n".join(progress.errors))
    if progress.errors:
        raise Failure("scriptlet", "\n".join(progress.errors))
    return {}


def installed_now(base):
    return set(map(str, dnf.sack.rpmdb_sack(base).query().installed()))


def has_changed(base):
    return installed_now(base) != set(map(str, base.sack.query(flags=hawkey.IGNORE_EXCLUDES).installed()))


def offers(base, request):
    found = {}
    for name in request["names"]:
        query = named(base, name)
        if query:
            found[name] = {"candidate": candidate(query).evr, "versions": [it.evr for it in query.available()]}
    return {"offers": found}


def has_security_fix(base, installed, update):
    fixes = base.sack.query().filter(pkg=[installed]).get_advisory_pkgs(hawkey.GT)
    return any(
        fix.get_advisory(base.sack).type == hawkey.ADVISORY_SECURITY and base.sack.evr_cmp(fix.evr, update.evr) <= 0
        for fix in fixes
    )


def updates(base, _request):
    repositories = list(base.repos.iter_enabled())
    classified = {it.id for it in repositories if it.get_metadata_path("updateinfo")}
    found = []
    for name in sorted({name_of(base, package) for package in base.sack.query().upgrades()}):
        query = named(base, name)
        installed, update = newest(query.installed()), candidate(query)
        if installed is not None and update.evr_gt(installed):
            found.append({
                "name": installed.name,
                "architecture": installed.arch,
                "installed": installed.evr,
                "candidate": update.evr,
                "security": has_security_fix(base, installed, update),
                "unclassified": update.reponame not in classified,
            })
    fetched = min((it._repo.getTimestamp() for it in repositories), default=None)
    # The advisories of an add-on such as EPEL say nothing about the system's own packages.
    system = {it.reponame for it in base.sack.query().available().filter(name="glibc")} or classified
    return {"updates": found, "hasAdvisories": bool(classified & system), "fetchedAt": fetched}


def automatic(base, request):
    packages = [package for name in request["names"] for package in named(base, name).installed()]
    return {"names": [name_of(base, it) for it in packages if it.reason in ("dependency", "weak-dependency")]}


def answer(request):
    actions = {action.__name__: action for action in (simulate, download, commit, offers, updates, automatic)}
    try:
        with tempfile.TemporaryDirectory() as directory, dnf.Base() as base:
            skipped = load(base, request, directory)
            return dict(actions[request["action"]](base, request), skipped=skipped)
    except dnf.exceptions.LockError as error:
        raise Failure("locked", error) from None
    except dnf.exceptions.RepoError as error:
        raise Failure("no_metadata", error) from None
    except dnf.exceptions.DownloadError as error:
        raise Failure("download", error) from None
    except dnf.exceptions.Error as error:
        raise Failure("failed", error) from None


os.umask(0o022)
logging.basicConfig(level=logging.WARNING, format="%(message)s")
logging.getLogger("dnf").addFilter(lambda record: "disable plugin patterns" not in str(record.msg))
try:
    print("\n" + json.dumps(answer(json.load(sys.stdin))))
except Failure as failure:
    print("\n" + json.dumps({"failure": failure.reply}))
