import type { CodeTable } from '../entry.ts';

/** Warnings from the Kubernetes roles and kinds. */
export const KUBERNETES_WARNINGS = {
  changed_outside_helm: {
    meaning:
      'An object of a Helm release differs from what the chart rendered. That alone does not upgrade the release, because an autoscaler may change a field on purpose.',
    hint: 'undo the change, or put it in the values of the release',
  },
  deletes_volume_claim: {
    meaning:
      'Uninstalling a Helm release deletes the PersistentVolumeClaims that its chart created, and usually their data.',
    hint: 'back up the data first, or keep the release',
  },
  drain_deletes_empty_dirs: {
    meaning: 'Rolecall drains a node before it restarts it. That evicts its pods and deletes their emptyDir volumes.',
    hint: "set emptyDirs: 'refuse' to prevent that, or emptyDirs: 'delete' to accept it",
  },
  images_not_pinned: {
    meaning:
      'kubelet deletes unused images when the disk fills up, unless containerd has pinned them. A node without a registry cannot pull them again.',
    hint: 'set containerd.release to a newer version',
  },
  kubernetes_ca_expires: {
    meaning:
      'Rolecall renews the certificates of a Kubernetes cluster, but not its certificate authorities. The cluster stops working when one expires.',
    hint: 'find it with `kubeadm certs check-expiration`, and rotate it',
  },
  kubernetes_job_runs_again: {
    meaning:
      'Kubernetes deletes a finished Job after its ttlSecondsAfterFinished. Rolecall then finds it missing, and creates it again.',
    hint: 'remove ttlSecondsAfterFinished to run it only once',
  },
  no_network_plugin: {
    meaning: 'The nodes of a Kubernetes cluster cannot run ordinary pods until it has a network plugin.',
    hint: 'install a network plugin',
  },
  pods_cannot_reach_api: {
    meaning: 'A control plane can reach its own API server, but a test pod on it cannot.',
    hint: "allow port 6443 from the pod range in the host's firewall",
  },
  pods_unavailable: {
    meaning: 'A Kubernetes workload has fewer available pods than it declares.',
    hint: 'find the cause with `kubectl describe`',
  },
  workers_need_new_images: {
    meaning:
      'An upgrade of the control plane replaces kube-proxy on all nodes, before the apply brings its image to the workers.',
    hint: 'if you have not done so, first apply only the new `images`',
  },
} as const satisfies CodeTable;
