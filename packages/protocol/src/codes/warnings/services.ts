import type { CodeTable } from '../entry.ts';

/** Warnings from the roles for hosts, containers, web servers and networks. */
export const SERVICE_WARNINGS = {
  admin_cannot_log_in: {
    meaning: 'An account is listed in `admins` with a key, but sshd will not let it in.',
    hint: 'fix the cause on the host or in `ssh`, or remove the account from `admins`',
  },
  backend_down: {
    meaning: "HAProxy's health check fails for some back ends, so they get no traffic.",
    hint: 'check the service on those hosts, and that the load balancer can reach it',
  },
  backend_not_drainable: {
    meaning:
      'The load balancer cannot ask a back end whether it is being drained, so a restart there will drop requests.',
    hint: 'allow the load balancer to reach that port on the back ends',
  },
  bind_mount_not_guarded: {
    meaning:
      'Containers write to a separate volume that the start guard does not know. If it is not mounted, they start with empty directories.',
    hint: 'add it to `dataPaths`',
  },
  ipv6_not_served: {
    meaning:
      'nginx listens only on IPv4 on a port where hand-made sites do. Otherwise, IPv6 clients of those sites would reach the wrong one.',
    hint: 'add an IPv6 `listen` to the hand-made sites, or set `ipv6`',
  },
  log_collector_down: {
    meaning: 'A host cannot reach a log collector. It queues messages until its spool is full.',
    hint: 'check the collector, and that this host can reach it',
  },
  no_automatic_updates: {
    meaning: 'Rolecall does not install security updates on this host, and nothing else may.',
    hint: 'set `upgrades.automatic` to replace dnf-automatic',
  },
  no_readiness_probe: {
    meaning:
      'The `probe` of a service set needs an agent, so it cannot run in a pod. A pod then counts as ready once it has started.',
    hint: 'set `readinessProbe` on its services',
  },
  no_start_guard: {
    meaning: 'Rolecall cannot tell where Docker keeps its data. If that disk is not mounted, Docker starts empty.',
    hint: 'write the absolute path of --data-root in the unit of Docker',
  },
  release_not_pruned: {
    meaning:
      'An application has written files into its release directory. Rolecall keeps that release, because pruning it would delete them.',
    hint: 'move the files out of the release, and have the application write to its data directory',
  },
  restart_ends_calls: {
    meaning:
      'A drain waits for the calls of a TURN relay by counting the sockets of its user. This relay runs as another user, so the drain does not wait.',
    hint: 'restart such relays when they have no calls',
  },
  restart_stops_containers: {
    meaning: 'A changed setting needs a restart of Docker. Without `live-restore`, that stops every container.',
    hint: 'set `live-restore` to keep containers running',
  },
  rollback_stops_containers: {
    meaning:
      'This run turns on `live-restore` and restarts Docker. A rollback would turn it off before the next restart.',
    hint: 'instead of a rollback, revert only the other settings',
  },
  rollback_takes_site_offline: {
    meaning:
      'A hand-made nginx site was disabled by hand before the role took over its name. A rollback cannot enable it again.',
    hint: 'enable it again, and list its file in `replaces`',
  },
  scrape_target_down: {
    meaning: 'Prometheus cannot scrape some of its targets, so it has no metrics from them.',
    hint: 'check the exporters, and that Prometheus can reach them',
  },
  service_data_unverified: {
    meaning:
      'A stateful service moves to hosts that already have files in its directory. Rolecall cannot tell whether they are an old or partial copy.',
    hint: 'check that the files are a complete and current copy of its data',
  },
  service_loses_redundancy: {
    meaning: 'A service of a service set ran on several hosts, and will run on only one.',
    hint: 'place it on more hosts if it must stay available',
  },
  service_moves: {
    meaning: 'A service of a service set will run on other hosts than before.',
    hint: 'set `place` to choose its hosts',
    isNote: true,
  },
  service_starts_empty: {
    meaning: 'A stateful service has no data on a host that appears to be reinstalled.',
    hint: 'if the host had a data disk, mount that first',
  },
  setting_overrides_parameter: {
    meaning:
      'A raw setting replaces a value that the role takes from a parameter. The rest of the role still uses the parameter.',
    hint: 'remove the setting, and use the parameter',
  },
  ssh_access_lost: {
    meaning: 'An account can log in over SSH now, and cannot after this apply.',
    hint: 'if it still needs access, list it in `admins` with a key, or change `ssh`',
  },
  ssh_forwarding_disabled: {
    meaning:
      'The base role disables SSH port forwarding by default, and the host allows it now. Connections that jump through this host will fail.',
    hint: 'set `ssh: { forwarding: true }` to keep it, or `false` to confirm',
  },
  ssh_passwords_kept: {
    meaning: 'The base role disables SSH passwords by default, except for accounts that it would lock out.',
    hint: 'give those accounts a key, or set `ssh: { passwords: false }`',
  },
  ssh_restriction_bypassed: {
    meaning:
      "The host's own sshd configuration admits accounts that the site restricts. sshd combines all `AllowUsers` lines, and a `Match` block overrides other settings.",
    hint: 'remove the AllowUsers line or Match block in /etc/ssh that admits them',
  },
  tls_versions_not_in_effect: {
    meaning:
      'nginx negotiates the TLS version before it knows which site the client wants, so a site may accept versions that it excludes.',
    hint: 'set ssl_protocols on the default site of that port',
  },
  waku_no_peers: {
    meaning: 'A Waku node is running, but no other node of the use responds, so it relays no messages.',
    hint: 'check the other nodes, and that they can reach each other',
  },
  wireguard_key_unknown: {
    meaning:
      'A host creates its own WireGuard key. Its peers can only be configured once a plan has read the public key.',
    hint: 'apply again once the host has a key',
  },
} as const satisfies CodeTable;
