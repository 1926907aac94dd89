#!/bin/bash
# Runs in a chroot of a Debian tree, and gives it the layout of a minimal Rocky Linux 9 server.
set -eu

cat >/usr/lib/os-release <<'END'
NAME="Rocky Linux"
VERSION="9.5 (Blue Onyx)"
ID="rocky"
ID_LIKE="rhel centos fedora"
VERSION_ID="9.5"
PLATFORM_ID="platform:el9"
PRETTY_NAME="Rocky Linux 9.5 (Blue Onyx)"
END
echo 'Rocky Linux release 9.5 (Blue Onyx)' >/etc/redhat-release
echo 'LANG=C.UTF-8' >/etc/locale.conf
# firewalld does not start without these names.
[ -e /etc/protocols ] || printf '%s %s\n' icmp 1 igmp 2 tcp 6 udp 17 gre 47 esp 50 ah 51 ipv6-icmp 58 >/etc/protocols
mkdir -p /etc/rpm /etc/yum.repos.d /etc/pki/rpm-gpg /etc/sysconfig /var/lib/rpm
# Debian's rpm keeps its database in the user's home directory.
printf '%s\n' '%_dbpath /var/lib/rpm' '%_binary_filedigest_algorithm 8' >/etc/rpm/macros
printf '[main]\ngpgcheck=1\ninstallonly_limit=3\nclean_requirements_on_remove=True\nbest=True\nskip_if_unavailable=False\n' >/etc/dnf/dnf.conf
find /usr/lib/python3/dist-packages/dnf-plugins -name '*.py' ! -name versionlock.py ! -name needs_restarting.py -delete
ln -sf /usr/bin/python3 /usr/libexec/platform-python
ln -sf bash /usr/bin/sh
groupmod --new-name wheel sudo
groupmod --new-name nobody nogroup
sed -i 's/^%sudo/%wheel/' /etc/sudoers

# Installing a package does not enable its service on RHEL. This also keeps chrony and BIND from calling anyone.
rm -f /etc/init.d/* /etc/rc?.d/* /etc/systemd/system/{sshd,chronyd,redis,dbus-org.fedoraproject.FirewallD1}.service
find /etc/systemd/system/{multi-user,timers}.target.wants -type l \
  ! -name 'systemd-*' ! -name remote-fs.target ! -name auditd.service -delete
sed '/^Alias=/d' /usr/lib/systemd/system/ssh.service >/usr/lib/systemd/system/sshd.service
rm /usr/lib/systemd/system/ssh.{service,socket}
systemctl enable --quiet sshd.service

# RHEL runs programs from /opt in the domain unconfined_service_t, which Debian's policy lacks.
if [ -f /etc/selinux/config ]; then
  sed -i 's/^SELINUX=.*/SELINUX=enforcing/' /etc/selinux/config
  # Debian's rpm looks for its plugins in the wrong directory, and so labels nothing.
  install -Dt /usr/lib64/rpm-plugins /usr/lib/*/rpm-plugins/selinux.so
  service=unconfined_service_t
  {
    echo "(type $service) (roletype system_r $service) (typetransition init_t usr_t process $service)"
    echo "(allow $service usr_t (file (entrypoint))) (allow init_t $service (process (transition)))"
    for attribute in domain can_change_object_identity can_{read,write,relabelto}_shadow_passwords {dbusd,kern}_unconfined \
      {corenet,devices,files,filesystem,selinux,storage}_unconfined_type unconfined_domain_type process_uncond_exempt; do
      echo "(typeattributeset $attribute ($service))"
    done
    for class in capability capability2 passwd file; do echo "(allow $service self ($class (all)))"; done
    echo "(allow $service self (process (execmem))) (allow $service init_t (system (all)))"
    echo "(allow $service file_type (service (all))) (allow $service init_t (service (all)))"
    echo "(allow $service security_t (security (all))) (allow domain $service (dbus (send_msg)))"
    echo "(allow $service modules_object_t (system (module_load)))"
    # The guest agent stands in for root's unconfined shell.
    echo "(allow initrc_t self (process (execmem)))"
  } >/tmp/rhel.cil
  semodule --noreload --store default --install /tmp/rhel.cil
  rm /tmp/rhel.cil
fi

# Empty packages tell rpm about the programs that the tree already has.
work=$(mktemp -d)
{
  printf 'Name: rocky-release\nVersion: 9.5\nRelease: 1.el9\nSummary: -\nLicense: MIT\nBuildArch: noarch\n'
  printf 'Provides: system-release system-release(releasever) = 9 /bin/sh\n%%description\n%%files\n'
  for name in curl dnf firewalld iproute nftables openssh-server openssl policycoreutils-python-utils \
    python3 python3-dnf-plugin-versionlock rpm sudo systemd tar tzdata; do
    printf '%%package -n %s\nSummary: -\n%%description -n %s\n%%files -n %s\n' "$name" "$name" "$name"
  done
} >"$work/base.spec"
rpmbuild --quiet -bb --define "_topdir $work" "$work/base.spec"
rpm --install "$work"/RPMS/noarch/*.rpm
rm -rf "$work"

rm -rf /usr/bin/{apt,apt-*,dpkg,dpkg-*,perl} /usr/sbin/{dpkg-*,locale-gen,update-locale} /etc/{apt,dpkg} /var/backups \
  /var/{lib,cache}/apt /var/lib/dpkg/{status*,info} /etc/{debian_version,locale.gen,timezone,default/locale}
