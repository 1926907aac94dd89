- name: Build
  hosts: all
  gather_facts: false
  roles: [app]

- name: Report
  hosts: all
  gather_facts: false
  tasks:
    - name: Use a fact of the previous play
      copy: { dest: "{{ dir }}/label", content: "{{ label }}\n" }
- name: Read the project
  hosts: all
  gather_facts: false
  roles: [{ role: local, when: reads_project | default(true) }]
