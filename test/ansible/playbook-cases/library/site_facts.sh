#!/bin/sh
echo '{"ansible_facts": {"rack": "r7"}}'
