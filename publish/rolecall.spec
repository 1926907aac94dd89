# rpm.ts defines the program_* macros. The files are packed as they are, without stripping.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
%global _binary_filedigest_algorithm 8
%global unit rolecall-controller.service

Name: rolecall
Version: %{program_version}
Release: 1
Summary: %{program_summary}
License: Apache-2.0
AutoReqProv: no
Requires: glibc >= 2.28, libstdc++, libatomic

%description
%{program_summary}

%install
cp -al "%{program_tree}/." "%{buildroot}"

%files
/usr/bin/controller
/usr/bin/rolecall
/usr/lib/rolecall
/usr/lib/systemd/system/%{unit}
%doc /usr/share/man/man1/controller.1
%doc /usr/share/man/man1/rolecall.1

%post
if [ -d /run/systemd/system ]; then systemctl daemon-reload || :; fi
if [ "$1" = 1 ]; then echo 'rolecall: to run the controller as a service: sudo controller install'; fi

%preun
if [ "$1" = 0 ] && [ ! -f /etc/systemd/system/%{unit} ]; then systemctl disable --quiet --now %{unit} || :; fi

%postun
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload || :
  if [ "$1" != 0 ]; then systemctl try-restart %{unit} || :; fi
fi
