package { 'prometheus-node-exporter': ensure => present, install_options => ['--no-install-recommends'] }
group { 'shop': gid => 2100 }
user { 'shop': ensure => present, uid => 2100, gid => 'shop', managehome => true, password => '$6$planted$hash' }
file {
  '/etc/shop': ensure => directory, group => 'shop', mode => '0755';
  '/etc/shop/shop.conf': content => "workers 4\n", mode => '0644';
  '/etc/shop/db.yml': content => "password: planted\n", group => 'shop', mode => '0640';
  '/etc/shop/current': ensure => link, target => '/etc/shop/shop.conf';
  '/etc/motd': content => "Managed by Puppet\n";
  '/etc/sudoers.d/shop': content => "shop ALL=(root) /usr/bin/systemctl restart shop\n", mode => '0440';
  '/usr/local/bin/shop': content => "#!/bin/sh\nexec sleep infinity\n", mode => '0755';
  '/etc/systemd/system/shop.service':
    content => "[Service]\nUser=shop\nExecStart=/usr/local/bin/shop\n[Install]\nWantedBy=multi-user.target\n";
}
service { 'shop': ensure => running, enable => true, provider => systemd }
