- hosts: prod-1
  gather_facts: false
  tasks:
    - pause: { seconds: 100 }
