#!/bin/sh
# shellcheck disable=SC2034,SC2154 # script.ts sets the variables, and the main script uses the results.

os_field() { sed -n "s/^$1=//p" /etc/os-release 2>/dev/null | tr -d "\"'"; }

# Refuses unsupported systems, and sets `family` and `architecture`.
detect_platform() {
  case " $rhel_ids " in
    *" $(os_field ID) "*)
      family=rhel
      case $(os_field VERSION_ID) in
        [0-7] | [0-7].*) abort "unsupported system ($(os_field PRETTY_NAME)): the agent requires release 8 or later" ;;
      esac
      architecture=$(uname -m | sed 's/^x86_64$/amd64/; s/^aarch64$/arm64/')
      python=/usr/libexec/platform-python
      [ -x "$python" ] || python=/usr/bin/python3
      [ -x "$python" ] || abort 'python3 not found: install dnf, which includes it, and run the command again'
      ;;
    *)
      family=debian
      command -v dpkg >/dev/null 2>&1 ||
        abort "unsupported system ($(os_field PRETTY_NAME)): the agent needs Debian, Ubuntu, RHEL, Rocky Linux or AlmaLinux"
      architecture=$(dpkg --print-architecture)
      ;;
  esac
  glibc=$(getconf GNU_LIBC_VERSION 2>/dev/null | sed -n 's/^glibc //p')
  case $glibc in
    '' | 0.* | 1.* | 2.[0-9] | 2.1[0-9] | 2.2[0-7])
      abort "the agent requires glibc 2.28 or later (Ubuntu 20.04, Debian 11, RHEL 8); found ${glibc:-none}"
      ;;
  esac
  systemd=$(systemctl --version | sed -n '1s/^systemd \([0-9]*\).*/\1/p')
  [ "${systemd:-239}" -ge 239 ] || abort "the agent requires systemd 239 or later; found $systemd"
}

# Sets the checksums and directories of the release for this architecture. Fails if there is none.
select_runtime() {
  # shellcheck disable=SC2086 # Each runtime is five words.
  set -- $runtimes
  while [ $# -gt 0 ]; do
    if [ "$1" = "$architecture" ]; then
      runtime=$2 runtime_zstd=$3 runtime_folder=$4 release_folder=$5
      return 0
    fi
    shift 5
  done
  return 1
}
