# usage: reset-boolean NAME
# Returns one boolean to the policy's default. The semanage command can only reset all of them.
import subprocess
import sys

import seobject

name = sys.argv[1]
records = seobject.booleanRecords()
records.delete(name)
# Loading the policy preserves the running value, so set that too.
subprocess.check_call(["setsebool", name, str(records.get_all()[name][0])])
