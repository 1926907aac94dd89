# shellcheck shell=sh
# Package queries for supported.sh on the RHEL family.
installed_version() { rpm_version "$1"; }
# dnf cannot run in a read-only check, which is repeated once the package is installed.
candidate_version() { :; }
is_older() { rpm_older "$1" "$2"; }
