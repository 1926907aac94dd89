# Checks its own results, and passes under ansible-playbook too. It needs the variable output_dir.
- hosts: testhost
  gather_facts: false
  vars: { port: 1, flavour: steps }
  tasks:
    - { tempfile: { state: directory }, register: tmp }
    - { command: echo new, register: version, changed_when: false, check_mode: false }
    - { debug: { var: version.stdout }, register: shown }
    - { include_vars: new.yml, when: version.stdout == 'new' }
    - { include_vars: old.yml, when: version.stdout == 'old' }
    - include_tasks: "tasks/{{ flavour }}.yml"
    - site_facts:
    - { copy: { dest: "{{ tmp.path }}/a", content: a, mode: "{{ missing | default(omit) }}" }, register: copied }
    - check_mode: true
      block:
        - { file: { path: "{{ tmp.path }}/a", state: absent }, register: checked, check_mode: "{{ omit }}" }
    - { stat: { path: "{{ tmp.path }}/a" }, register: kept }
    - { set_fact: { "is_{{ version.stdout }}": true } }
    - { debug: { var: item }, loop: [1, 2, 3], loop_control: { break_when: item == 2, pause: 0.1 }, register: short }
    - { copy: { dest: "{{ tmp.path }}/b", content: "{{ '/wDp' | b64decode }}" } }
    - { assemble: { src: "{{ tmp.path }}", dest: "{{ tmp.path }}/c", regexp: ^b } }
    - { slurp: "{{ item }}", loop: [{ src: "{{ tmp.path }}/c" }], register: binary }
    - { file: { path: "{{ tmp.path }}", state: absent } }
    - assert:
        that:
          - shown['version.stdout'] == 'new'
          - port == 2 and url == 'http://localhost:2'
          - included == [2, 1]
          - rack == 'r7' and ansible_facts.rack == 'r7'
          - copied.mode == '0644'
          - checked is changed and kept.stat.exists
          - is_new and is_old is undefined
          - short.results | length == 2
          - binary.results[0].content | b64decode | hash('md5') == '9054d9639c27a3e1cdf01061c697ac98'
          - query('list', [1, 2]) == [[1, 2]] and lookup('dict', {}) == []
          - query('list', version.stdout_lines) == [['new']]
          - binary.results[0].content == '/wDp'
    - { meta: end_host, when: version.stdout == 'old' }
    - { command: echo on, register: went_on, notify: never }
    - { meta: end_host, when: version.stdout == 'new' }
    - command: /bin/false
  handlers:
    - { name: never, command: /bin/false }
- hosts: testhost
  gather_facts: false
  tasks:
    - assert: { that: went_on.stdout == 'on' and is_new and rack == 'r7' }
    - command: mkdir -p {{ output_dir }}
    - copy: { src: vars/old.yml, dest: "{{ output_dir }}" }
    - copy: { dest: "{{ output_dir }}/again", content: a }
    - command: rm {{ output_dir }}/again
    - copy: { dest: "{{ output_dir }}/again", content: a }
    - command: rm {{ output_dir }}/again {{ output_dir }}/old.yml
    - shell: touch ~/acl && setfacl -m nobody:r ~/acl
    - lineinfile: { path: ~/acl, line: a }
    - copy: { dest: ~/acl, content: b }
    - shell: getfacl ~/acl | grep nobody && rm ~/acl
    - meta: end_play
    - command: /bin/false
