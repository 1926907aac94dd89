# shellcheck shell=bash
# Debian's packages since 11.8.6-5 have another default. It is compiled in, so no option file shows it.
default_data() {
  if grep -qsF /var/lib/mariadb /usr/sbin/mariadbd; then echo /var/lib/mariadb; else echo /var/lib/mysql; fi
}
