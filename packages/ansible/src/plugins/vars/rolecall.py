from ansible.inventory.host import Host
from ansible.plugins.vars import BaseVarsPlugin

DOCUMENTATION = """
name: rolecall
short_description: Tell Rolecall's connection plugin which host it connects to
description:
  - In a delegated task, inventory_hostname names the original host. rolecall_inventory_name names the delegate.
"""


class VarsModule(BaseVarsPlugin):
    is_stateless = True

    def get_vars(self, loader, path, entities, cache=True):
        for entity in entities if isinstance(entities, list) else [entities]:
            if isinstance(entity, Host):
                return {"rolecall_inventory_name": entity.name}
        return {}
