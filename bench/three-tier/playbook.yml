# The equivalent of examples/three-tier, with ansible-core's modules only.
- name: Database
  hosts: db
  gather_facts: false
  vars:
    config: /etc/postgresql/15/main
    postgres: runuser -u postgres --
  tasks:
    - apt: { name: [postgresql, pgbackrest], install_recommends: false }
    - copy:
        dest: /etc/pgbackrest.conf
        content: "[global]\nrepo1-retention-full=2\nstart-fast=y\n[main]\npg1-path=/var/lib/postgresql/15/main\n"
    - copy:
        dest: "{{ config }}/conf.d/shop.conf"
        content: |
          listen_addresses = '*'
          archive_mode = on
          archive_command = 'pgbackrest --stanza=main archive-push %p'
      notify: restart postgresql
    - lineinfile:
        path: "{{ config }}/pg_hba.conf"
        line: host shop shop {{ hostvars[item].ansible_host }}/32 scram-sha-256
      loop: "{{ groups.web }}"
      notify: restart postgresql
    - systemd_service: { name: postgresql, state: started, enabled: true }
    - meta: flush_handlers
    - command: '{{ postgres }} psql -Atc "select 1 from pg_database where datname = ''shop''"'
      register: database
      changed_when: false
    - command: '{{ postgres }} psql -c "create user shop password ''{{ password }}''" -c ''create database shop owner shop'''
      when: database.stdout == ''
    - command: "{{ postgres }} pgbackrest --stanza=main stanza-create"
      args: { creates: /var/lib/pgbackrest/backup/main }
    - command: "{{ postgres }} pgbackrest --stanza=main backup"
      args: { creates: /var/lib/pgbackrest/backup/main/latest }
    - copy: { dest: /etc/cron.d/pgbackrest, content: "0 2 * * * postgres pgbackrest --stanza=main backup\n" }
  handlers:
    - name: restart postgresql
      systemd_service: { name: postgresql@15-main, state: restarted }

- name: Build the release
  hosts: web
  gather_facts: false
  tasks:
    - apt: { name: [git, python3-venv, libpq5, nginx, lego], install_recommends: false }
    - user: { name: shop, system: true }
    - git: { repo: "git://{{ services }}/shop.git", dest: /opt/shop/repository, version: main }
      register: source
    - set_fact: { release: "/opt/shop/releases/{{ source.after }}" }
    - command: git -C /opt/shop/repository checkout-index --all --prefix={{ release }}/
      args: { creates: "{{ release }}" }
    - pip:
        requirements: "{{ release }}/requirements.txt"
        virtualenv: "{{ release }}/.venv"
        virtualenv_command: python3 -m venv
        extra_args: --no-index --find-links /opt/wheels
    - copy:
        dest: /etc/shop.env
        mode: "0600"
        content: "PGHOST={{ hostvars['db-1'].ansible_host }}\nPGUSER=shop\nPGPASSWORD={{ password }}\nGREETING=Welcome\n"
    - copy: { dest: "/etc/systemd/system/{{ item.key }}", content: "{{ item.value }}" }
      loop: "{{ units | dict2items }}"
      register: written
      vars:
        units:
          shop.socket: "[Socket]\nListenStream=8000\n[Install]\nWantedBy=sockets.target\n"
          shop.service: |
            [Service]
            User=shop
            EnvironmentFile=/etc/shop.env
            WorkingDirectory=/opt/shop/current
            ExecStart=/opt/shop/current/.venv/bin/gunicorn shop:application
    - systemd_service: { name: shop.socket, state: started, enabled: true, daemon_reload: "{{ written.changed }}" }
    - command: "{{ release }}/.venv/bin/python {{ release }}/migrate.py"
      environment: { PGHOST: "{{ hostvars['db-1'].ansible_host }}", PGUSER: shop, PGPASSWORD: "{{ password }}" }
      run_once: true
      when: source.changed

- name: Roll it out
  hosts: web
  gather_facts: false
  serial: 1
  tasks:
    - file: { path: /opt/shop/current, src: "{{ release }}", state: link }
      register: link
    - systemd_service: { name: shop, state: restarted }
      when: link.changed
    - uri: { url: "http://127.0.0.1:8000/health" }

- name: nginx with a certificate
  hosts: web
  gather_facts: false
  vars:
    issuer: web-2
    lego: >-
      env LEGO_CA_CERTIFICATES=/etc/pebble.crt lego --path /etc/lego --server https://{{ services }}:14000/dir --accept-tos
      --email admin@example.net --domains shop.example.test --pem --http --http.webroot /var/www/html
  tasks:
    - systemd_service: { name: nginx, state: started, enabled: true }
    - when: inventory_hostname == issuer
      block:
        - command: "{{ lego }} run"
          args: { creates: /etc/lego/certificates/shop.example.test.pem }
        - copy: { dest: /etc/cron.d/lego, content: "0 3 * * * root {{ lego }} renew\n" }
        - slurp: { src: /etc/lego/certificates/shop.example.test.pem }
          register: pem
    - copy: { dest: /etc/nginx/shop.pem, mode: "0600", content: "{{ hostvars[issuer].pem.content | b64decode }}" }
      notify: reload nginx
    - copy:
        dest: /etc/nginx/conf.d/shop.conf
        content: |
          upstream shop { {% for name in groups.web %}server {{ hostvars[name].ansible_host }}:8000; {% endfor %}}
          server {
            listen 443 ssl;
            server_name shop.example.test;
            ssl_certificate /etc/nginx/shop.pem;
            ssl_certificate_key /etc/nginx/shop.pem;
            location / { proxy_pass http://shop; }
          }
      notify: reload nginx
  handlers:
    - name: reload nginx
      systemd_service: { name: nginx, state: reloaded }
