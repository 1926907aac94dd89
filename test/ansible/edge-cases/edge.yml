# Each play has its own host. versions.long.test.ts compares them with Ansible, like the random projects.

- name: A handler notifies other handlers
  hosts: edge-1
  gather_facts: false
  become: true
  tasks:
    - { copy: { dest: /srv/a, content: "v{{ release }}" }, notify: second }
    - shell: echo task
  post_tasks: [{ shell: echo post }]
  handlers:
    - { name: first, shell: echo first }
    - { name: second, shell: echo second, notify: [third, first] }
    - { name: third, shell: echo third }

- name: Loops over lookups
  hosts: edge-2
  gather_facts: false
  become: true
  vars: { users: [{ name: a, keys: [1, 2] }, { name: b, keys: [] }], l: [[1, 2], [3, [4]]] }
  tasks:
    - { shell: "echo {{ item }}", with_items: "{{ l }}" }
    - { shell: "echo {{ item }}", with_list: "{{ l }}" }
    - { shell: "echo {{ item.0.name }} {{ item.1 }}", with_subelements: ["{{ users }}", keys] }
    - { shell: "echo {{ item }}", with_nested: [[a, b], [1, 2]] }
    - { shell: "echo {{ item }}", with_together: [[a, b], [1]] }
    - { shell: "echo {{ item.0 }} {{ item.1 }}", with_indexed_items: [a, b] }
    - { shell: "echo {{ item }}", with_sequence: start=2 end=6 stride=2 format=n%02d }
    - { shell: "echo {{ item }}", with_items: word }

- name: Short forms of with_dict and with_sequence
  hosts: edge-3
  gather_facts: false
  become: true
  vars: { d: { a: 1 }, e: { b: 2 }, n: 2 }
  tasks:
    - { shell: "echo {{ item.key }}", with_dict: ["{{ d }}", "{{ e }}"] }
    - { shell: "echo {{ item }}", with_sequence: 2-4 }
    - { shell: "echo {{ item }}", with_sequence: "2-6/2:h%02d" }
    - { shell: "echo {{ item }}", with_sequence: "count={{ n }}" }
    - { shell: "echo {{ item }}", with_sequence: "start=3 end=1 stride=-1" }

- name: YAML 1.1 scalars
  hosts: edge-4
  gather_facts: false
  become: true
  vars: { a: 0755, b: 1:30, c: 1e3, d: 1_000, f: 1.10, g: 2020-01-01, h: ~, i: off, j: 0x1f, k: 1.0e+3, l: 089 }
  tasks:
    - shell: "echo {{ a }} {{ b }} {{ c }} {{ d }} {{ f }} {{ g }} [{{ h }}] {{ i }} {{ j }} {{ k }} {{ l }}"
    - shell: "echo {{ item }}"
      loop: [0755, 1:30, 1e3, 1.10, 2020-01-01, off, 1.0]

- name: A large integer keeps its digits
  hosts: edge-5
  gather_facts: false
  become: true
  vars: { max: 18446744073692774399 }
  tasks:
    - shell: "echo {{ max }}"

- name: Arithmetic
  hosts: edge-6
  gather_facts: false
  become: true
  tasks:
    - shell: "echo {{ 7 / 2 }} {{ 8 / 2 }} {{ -7 // 2 }} {{ -7 % 3 }} {{ 2.5 | round }} {{ 3.5 | round | int }} {{ 1e-5 }} {{ '3.7' | int }} {{ 'x' | int(4) }} {{ (1024 * 0.25) }}"

- name: The type of a computed fact depends on the version
  hosts: edge-7
  gather_facts: false
  become: true
  tasks:
    - set_fact: { n: "{{ 1 + 1 }}", k: 3, l: "{{ [1] + [2] }}" }
    - set_fact: a=5 b=false
    - shell: "echo {{ n * 2 }} {{ k * 2 }} {{ l }} {{ a * 2 }} {{ b is string }}"
    - { shell: echo two, when: n == 2 }

- name: A whole float stays a float
  hosts: edge-8
  gather_facts: false
  become: true
  vars: { r: 1.0, v: 8.0, d: { x: 2.0 }, neg: -1.0, big: 1.0e+20 }
  tasks:
    - set_fact: { f: 3.0, g: "{{ r }}", h: "{{ d.x }}" }
    - shell: "echo {{ r * 2 }} {{ v }} {{ d | to_json }} {{ f + 1 }} {{ g + 1 }} {{ h is string }} {{ neg + 1 }} {{ v == '8.0' }} {{ big }}"
    - { shell: echo gt, when: v > 7 }
    - { shell: "echo {{ v }} {{ r + 1 }}", no_log: true }

- name: Text that only looks like a list
  hosts: edge-9
  gather_facts: false
  become: true
  vars:
    {
      s: main,
      a: "[{{ s }}]",
      j: '{"a": {{ 1 }}}',
      n: 5,
      m: "{{ n }}",
      o: "{{ m }}",
      ip: "[{{ 1 }}+1]",
      l: "{% if n %}{{ [1] }}{% endif %}",
    }
  tasks:
    - shell: "echo {{ a }} {{ j }} {{ m is string }} {{ o is string }} {{ ip }} {{ l is string }}"

- name: The vars of import_role
  hosts: edge-10
  gather_facts: false
  become: true
  tasks:
    - shell: "echo {{ leak | default('-') }}"
    - { import_role: { name: inner }, vars: { leak: yes1 } }
    - shell: "echo {{ leak | default('-') }}"

- name: The attempts of a task that never succeeds
  hosts: edge-11
  gather_facts: false
  become: true
  tasks:
    - { shell: echo a FAIL, register: r, until: r is succeeded, retries: 2, delay: 0, ignore_errors: true }
    - { shell: echo b, when: r.attempts == 2 }

- name: Default retries, and none
  hosts: edge-12
  gather_facts: false
  become: true
  tasks:
    - { shell: echo a FAIL, register: r, until: r is succeeded, delay: 0, ignore_errors: true }
    - { shell: echo b, register: r, until: r.rc == 5, retries: 0 }

- name: A task that never runs replaces a result
  hosts: edge-13
  gather_facts: false
  become: true
  tasks:
    - { copy: { dest: /srv/a, content: "v{{ release }}" }, register: r }
    - { copy: { dest: /srv/b, content: "v{{ release }}" }, register: r, when: false }
    - { shell: echo changed, when: r is changed }
    - { shell: echo skipped, when: r is skipped }

- name: A skipped task replaces a result
  hosts: edge-14
  gather_facts: false
  become: true
  tasks:
    - { copy: { dest: /srv/a, content: "v{{ release }}" }, register: r1 }
    - { copy: { dest: /srv/b, content: "v{{ release }}" }, register: r1, when: release == 9 }
    - { shell: echo changed, when: r1 is changed }

- name: A skipped task defines a result
  hosts: edge-15
  gather_facts: false
  become: true
  tasks:
    - { copy: { dest: /srv/a, content: "v{{ release }}" }, register: a2 }
    - { copy: { dest: /srv/b, content: "v{{ release }}" }, register: b2, when: release == 9 }
    - { shell: echo changed, when: a2.changed or b2.changed }
    - { shell: echo def, when: b2 is defined }

- name: A task for another system defines a result
  hosts: edge-16
  gather_facts: false
  become: true
  vars: { ansible_os_family: Debian }
  tasks:
    - { copy: { dest: /srv/a, content: "v{{ release }}" }, register: a3 }
    - { copy: { dest: /srv/b, content: "v{{ release }}" }, register: b3, when: ansible_os_family == 'RedHat' }
    - { shell: echo changed, when: b3.changed or a3.changed }
    - { shell: echo def, when: b3 is defined }
    - { shell: echo skipped, when: b3 is skipped }

- name: A block for another system replaces a result
  hosts: edge-17
  gather_facts: false
  become: true
  vars: { ansible_os_family: Debian }
  tasks:
    - { copy: { dest: /srv/a, content: "v{{ release }}" }, register: r4 }
    - block: [{ copy: { dest: /srv/b, content: "v{{ release }}" }, register: r4 }]
      when: ansible_os_family == 'RedHat'
    - { shell: echo changed, when: r4.changed }

- name: A skipped block replaces a result
  hosts: edge-18
  gather_facts: false
  become: true
  tasks:
    - { copy: { dest: /srv/a, content: "v{{ release }}" }, register: r5 }
    - block: [{ copy: { dest: /srv/b, content: "v{{ release }}" }, register: r5 }]
      when: release == 9
    - { shell: echo changed, when: r5.changed }

- name: A skipped command has no output
  hosts: edge-19
  gather_facts: false
  become: true
  tasks:
    - { shell: echo a, register: r7 }
    - { shell: echo b, register: r7, when: false }
    - { shell: "echo {{ r7.stdout | default('none') }}" }

- name: A second loop replaces a result
  hosts: edge-20
  gather_facts: false
  become: true
  tasks:
    - { copy: { dest: "/srv/{{ item }}", content: "v{{ release }}" }, register: r8, loop: [a] }
    - { copy: { dest: "/srv/{{ item }}", content: "v" }, register: r8, loop: [b] }
    - { shell: echo changed, when: r8.changed }

- name: An empty loop replaces a result
  hosts: edge-21
  gather_facts: false
  become: true
  tasks:
    - { copy: { dest: /srv/a, content: "v{{ release }}" }, register: r9 }
    - { copy: { dest: "/srv/{{ item }}", content: "v" }, register: r9, loop: [] }
    - { shell: echo changed, when: r9.changed }

- name: Each round of an include has its own result
  hosts: edge-22
  gather_facts: false
  become: true
  tasks:
    - { include_tasks: each-round.yml, loop: [a, b], loop_control: { loop_var: o } }

- name: A task is skipped in one round of an include
  hosts: edge-23
  gather_facts: false
  become: true
  tasks:
    - { include_tasks: one-round.yml, loop: [a, b] }

- name: The host skips a task
  hosts: edge-24
  gather_facts: false
  become: true
  tasks:
    - { copy: { dest: /srv/a, content: "v" }, register: r20 }
    - { shell: echo mid, when: r20.changed, register: m20 }
    - { shell: echo skipped, when: m20 is skipped }

- name: A skipped role replaces a result
  hosts: edge-25
  gather_facts: false
  become: true
  pre_tasks:
    - { copy: { dest: /srv/a, content: "v{{ release }}" }, register: r21 }
  roles: [{ role: skipped, when: release == 9 }]
  tasks:
    - { shell: echo changed, when: r21.changed }

- name: A block replaces the result that its condition reads
  hosts: edge-26
  gather_facts: false
  become: true
  tasks:
    - { copy: { dest: /srv/a, content: "v{{ release }}" }, register: r22 }
    - block: [{ shell: echo a, register: r22, changed_when: false }, { shell: echo b }]
      when: r22.changed

- name: The outcome of a whole loop
  hosts: edge-27
  gather_facts: false
  become: true
  tasks:
    - { copy: { dest: "/srv/{{ item }}", content: "v{{ release }}" }, register: r23, loop: [a, b], when: release == 2 }
    - { shell: echo a, when: r23 is changed }
    - { shell: echo b, when: r23 is skipped }
    - { shell: echo c, when: r23 is succeeded }

- name: A fact makes the condition of a block false
  hosts: edge-28
  gather_facts: false
  become: true
  vars: { go: true }
  tasks:
    - { copy: { dest: /srv/a, content: "v{{ release }}" }, register: r24 }
    - block: [{ set_fact: { go: false } }, { copy: { dest: /srv/b, content: v }, register: r24 }]
      when: go
    - { shell: echo changed, when: r24.changed }

- name: The condition of a block reads the item of its tasks
  hosts: edge-29
  gather_facts: false
  become: true
  vars: { is_wanted: "{{ item | default('a') != 'a' }}" }
  tasks:
    - block: [{ shell: "echo {{ item }}", loop: [a, b] }]
      when: is_wanted

- name: A skipped block replaces a result that the host has
  hosts: edge-30
  gather_facts: false
  become: true
  tasks:
    - { shell: echo a b, register: r25, no_log: true }
    - { block: [{ shell: echo c, register: r25 }], when: release == 9 }
    - { shell: echo d, register: r25, when: r25 is changed }
    - { shell: "echo {{ r25 is skipped }}" }

- name: A rescue or an include that is not reached replaces no result
  hosts: edge-31
  gather_facts: false
  become: true
  tasks:
    - { shell: echo a b, register: r27 }
    - block: [{ shell: echo fine }]
      rescue: [{ block: [{ shell: echo c, register: r27 }], when: release == 9 }]
    - { include_tasks: registers.yml, when: "'z' in r27.stdout" }
    - { shell: "echo {{ r27.stdout_lines }}" }

- name: A skipped result for a later play
  hosts: edge-32
  gather_facts: false
  become: true
  tasks:
    - { block: [{ shell: echo c, register: r28 }], when: release == 9 }

- name: The later play
  hosts: edge-32
  gather_facts: false
  become: true
  tasks:
    - { shell: "echo {{ r28 is defined }}" }

- name: Jinja in keys is evaluated in loop items, and unsafe text never
  hosts: edge-33
  gather_facts: false
  become: true
  vars: { v: 8, keyed: { "php{{ v }}-cli": a, plain: b }, unsafe: [!unsafe "a{{ v }}"] }
  tasks:
    - { shell: "echo {{ item.key }}", loop: "{{ keyed | dict2items }}" }
    - { shell: "echo {{ item | upper }}", loop: "{{ keyed.keys() | list }}" }
    - { shell: "echo {{ item.key }}", loop: "{{ keyed | dict2items }}", no_log: true }
    - { shell: "echo {{ keyed | first }}" }
    - { shell: "echo {{ item | upper }}", loop: "{{ unsafe }}" }
    - { set_fact: { copied: "{{ unsafe[0] }}" } }
    - { shell: "echo {{ copied }}" }
