/** Credentials of an enrolled simulated host. */
export interface Identity {
  readonly host: string;
  readonly index: number;
  /** The URL of its relay, if it has one. */
  readonly relay?: string | undefined;
  /** Private key and certificate, in PEM. */
  readonly key: string;
  readonly certificate: string;
}

export const nameOf = (index: number): string => `host-${String(index).padStart(5, '0')}`;

/** Gives each host its own source address. All of 127.0.0.0/8 is loopback. */
export const addressOf = (index: number): string =>
  `127.${1 + (index >> 15)}.${(index >> 7) & 255}.${1 + (index & 127)}`;
