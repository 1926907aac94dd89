import { generateX25519Identity, identityToRecipient } from 'age-encryption';

/** Creates an age identity file that also names the controller whose backups it is for. */
export async function createRecoveryKey(fingerprint: string) {
  const identity = await generateX25519Identity();
  const publicKey = await identityToRecipient(identity);
  return { publicKey, text: `# public key: ${publicKey}\n# controller: ${fingerprint}\n${identity}\n` };
}

/** Returns undefined for a key from age-keygen. */
export const fingerprintInKey = (text: string): string | undefined => /^\s*#\s*controller:\s*(\S*)/m.exec(text)?.[1];
