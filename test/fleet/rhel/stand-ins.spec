# Packages with the names, paths and units of RHEL 9. They run Debian's programs, which the lab has installed.
Name: nginx
Version: 1.22.1
Release: 1.el9
Summary: -
License: MIT
BuildArch: noarch
AutoReqProv: no
%description

%install
cd %{buildroot}
put() { mkdir -p "$(dirname "$1")" && cat >"$1"; }
unit() {
  name=$1
  shift
  printf '%%s\n' '[Service]' "$@" '[Install]' 'WantedBy=multi-user.target' | put "usr/lib/systemd/system/$name.service"
}
mkdir -p etc/nginx/conf.d var/lib/pgsql/data usr/bin usr/lib/jvm

put etc/nginx/nginx.conf <<END
user www-data;
pid /run/nginx.pid;
error_log /var/log/nginx/error.log;
events {}
http {
  include /etc/nginx/conf.d/*.conf;
  server { listen 80; listen [::]:80; server_name _; }
}
END
unit nginx Type=forking PIDFile=/run/nginx.pid 'ExecStartPre=/usr/bin/rm -f /run/nginx.pid' ExecStart=/usr/sbin/nginx 'ExecReload=/usr/sbin/nginx -s reload'

echo '# No servers, because tests must not reach any.' | put etc/chrony.conf
echo 'OPTIONS="-x -f /etc/chrony.conf"' | put etc/sysconfig/chronyd
unit chronyd Type=forking EnvironmentFile=/etc/sysconfig/chronyd 'ExecStart=/usr/sbin/chronyd $OPTIONS'

printf 'bind 127.0.0.1\ndir /var/lib/redis\nlogfile /var/log/redis/redis.log\n' | put etc/redis/redis.conf
printf 'port 26379\nsentinel monitor mymaster 127.0.0.1 6379 2\n' | put etc/redis/sentinel.conf
ln -s redis-server usr/bin/redis-sentinel
unit redis Type=notify User=redis RuntimeDirectory=redis 'ExecStart=/usr/bin/redis-server /etc/redis/redis.conf --daemonize no --supervised systemd'
unit redis-sentinel Type=notify User=redis RuntimeDirectory=redis 'ExecStart=/usr/bin/redis-sentinel /etc/redis/sentinel.conf --daemonize no --supervised systemd'
for name in redis redis-sentinel; do printf '[Service]\nLimitNOFILE=10240\n' | put etc/systemd/system/$name.service.d/limit.conf; done

for program in postgres initdb pg_ctl pg_isready psql; do ln -s ../lib/postgresql/15/bin/$program usr/bin/; done
unit postgresql Type=notify User=postgres Environment=PGDATA=/var/lib/pgsql/data ExecStart=/usr/bin/postgres 'ExecReload=/bin/kill -HUP $MAINPID' KillMode=mixed KillSignal=SIGINT

echo "ARGS=''" | put etc/default/prometheus-node-exporter
unit prometheus-node-exporter User=prometheus EnvironmentFile=/etc/default/prometheus-node-exporter 'ExecStart=/usr/bin/prometheus-node-exporter $ARGS'

ln -s "$(echo /usr/lib/jvm/java-17-openjdk-*)" usr/lib/jvm/jre-17-openjdk

%files
%config(noreplace) /etc/nginx
/usr/lib/systemd/system/nginx.service

%package -n chrony
Summary: -
%description -n chrony
%files -n chrony
%config(noreplace) /etc/chrony.conf
/etc/sysconfig/chronyd
/usr/lib/systemd/system/chronyd.service

%package -n redis
Version: 7.0.15
Summary: -
%description -n redis
%files -n redis
%attr(750,redis,root) %dir /etc/redis
%attr(640,redis,root) %config(noreplace) /etc/redis/*
%config(noreplace) /etc/systemd/system/redis*
/usr/bin/redis-sentinel
/usr/lib/systemd/system/redis*

%package -n postgresql-server
Version: 15
Summary: -
%description -n postgresql-server
%files -n postgresql-server
%attr(700,postgres,postgres) /var/lib/pgsql
/usr/bin/[pi]*
/usr/lib/systemd/system/postgresql.service

%package -n node-exporter
Summary: -
%description -n node-exporter
%files -n node-exporter
%config(noreplace) /etc/default/prometheus-node-exporter
/usr/lib/systemd/system/prometheus-node-exporter.service

%package -n java-17-openjdk-headless
Summary: -
%description -n java-17-openjdk-headless
%files -n java-17-openjdk-headless
/usr/lib/jvm/jre-17-openjdk
