import type { CodeTable } from '../entry.ts';

/** Warnings from the kinds for firewalls, certificates, DNS and containers. */
export const NETWORK_WARNINGS = {
  anonymous_volume_deleted: {
    meaning: 'The image declares a volume that the site does not mount. It is deleted whenever the container stops.',
    hint: 'to keep the data, copy it to the host and add it to `volumes`',
  },
  certificate_expires: {
    meaning:
      'A certificate or authority that the site supplies has expired, or expires within 30 days. Rolecall cannot renew it.',
    hint: 'replace it in the site',
  },
  certificate_not_served: {
    meaning: 'A port that should present this certificate presents another one, or none.',
    hint: 'reload the service, and check which certificate it is configured to use',
  },
  compose_container_change: {
    meaning: 'The plan creates or removes a whole Compose project, and with it this container.',
    hint: 'check that the list of containers is what you expect',
    isNote: true,
  },
  compose_override_ignored: {
    meaning: 'As with `docker compose --file`, override files are not read.',
    hint: "merge it into the site's Compose file, and then rename it",
  },
  compose_container_unmanaged: {
    meaning:
      'A container of the project belongs to no service in the Compose file, and was not created by Rolecall. An apply leaves it alone.',
    hint: 'add its service to the file, or remove the container yourself',
    isNote: true,
  },
  connections_closed: {
    meaning: 'The change stops or restarts something that clients are connected to now.',
    hint: 'apply when the clients can reconnect',
  },
  reload_restarts: {
    meaning: "The service's `reloadCommand` restarts it, so it is briefly unavailable.",
    hint: 'apply when the clients can reconnect',
    isNote: true,
  },
  container_has_old_file: {
    meaning: 'A container keeps the file that it mounted, even after the file is replaced on the host.',
    hint: 'restart the container, or mount the directory instead of the file',
  },
  firewall_blocks_traffic: {
    meaning: 'The new rules block a port on which something listens, or connections that are in use.',
    hint: 'add a rule for the traffic if it is needed',
  },
  firewall_bypassed: {
    meaning:
      'Ports that Docker, podman or NAT rules publish bypass the ingress rules, so they are more exposed than the rules say.',
    hint: "set `publishedPorts` to 'filter' to apply the rules, or to 'open' to leave them open",
  },
  firewall_rule_shadowed: {
    meaning:
      'The first rule that matches decides, so a rule that blocks a port has no effect if an earlier rule allows the port.',
    hint: 'move the blocking rule up',
  },
  firewalld_ports_opened: {
    meaning: 'A packet must pass both firewalls, so Rolecall opens the allowed ports in firewalld too.',
    hint: 'disable firewalld if you want only one firewall',
    isNote: true,
  },
  firewalld_rule_removed: {
    meaning:
      'Rolecall recognizes its rules in firewalld by their priority. A rule that it did not write has the same priority.',
    hint: 'to keep the rule, give it another priority',
  },
  firewalld_rules_left: {
    meaning: 'Rolecall cannot change a stopped firewalld. Its old rules there take effect again if firewalld starts.',
    hint: 'apply again if you start firewalld',
  },
  image_not_checked: {
    meaning:
      'The registry could not be queried for the current image of a tag, so Compose uses the copy that the host has.',
    hint: 'restore access to the registry, or name the digest in `image`',
  },
  old_record_left: {
    meaning: 'A DNS record moves to another server, and is not deleted from the previous one.',
    hint: 'delete it there if that server still answers for the zone',
  },
  port_blocked: {
    meaning:
      'The ingress or egress rules allow a port, but something else on the host blocks it. A packet must pass every firewall.',
    hint: 'allow it there too',
  },
  volume_detached: {
    meaning:
      'A container is recreated or removed, and no container will mount this data afterwards. The data itself is not deleted.',
    hint: 'if you need the data, mount it by name or copy it first',
  },
} as const satisfies CodeTable;
