- hosts: alias
  gather_facts: false
  tasks:
    - name: Log in with {{ password }}
      debug: { msg: "{{ item }}" }
      loop: ["{{ password }}"]
      changed_when: true
      no_log: true
      notify: restart
    - fail: { msg: "{{ password }}" }
      ignore_errors: true
    - block:
        - name: Rescued
          fail: { msg: "{{ password }}" }
      rescue:
        - name: Delegated
          debug:
          delegate_to: "{{ item }}"
          loop: [prod-1]
    - name: Preview
      debug:
      changed_when: true
      check_mode: true
  handlers:
    - name: Restart with {{ password }}
      listen: restart
      debug:

- hosts: localhost
  gather_facts: false
  tasks:
    - name: Never
      debug:
      when: false

- hosts: prod-1
  gather_facts: false
  tasks:
    - name: Broken
      fail: { msg: "{{ password }}" }
      no_log: true
