interface VaultOptions {
  readonly vaultPasswordFile?: string | undefined;
  readonly vaultIds?: readonly string[] | undefined;
}

/** Returns the arguments that give Ansible its vault passwords. */
export const vaultArguments = ({ vaultPasswordFile, vaultIds = [] }: VaultOptions): readonly string[] => [
  ...(vaultPasswordFile === undefined ? [] : [`--vault-password-file=${vaultPasswordFile}`]),
  ...vaultIds.map((id) => `--vault-id=${id}`),
];
