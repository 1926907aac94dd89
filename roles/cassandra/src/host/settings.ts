/** How the client verifies a member's certificate. */
export interface Verification {
  readonly caFile: string;
  readonly verifyHostname: boolean;
  /** The members' host names, by address. */
  readonly hostNames: Readonly<Record<string, string>>;
}

export interface ClientSettings {
  readonly address: string;
  readonly port: number;
  readonly tls: boolean;
  readonly verification?: Verification;
}

/** The settings that the role installs with its host program. */
export interface Settings {
  readonly name: string;
  readonly datacenter: string;
  readonly memberCount: number;
  readonly client: ClientSettings;
  readonly javaHome: string;
  readonly releaseDirectory: string;
  readonly dataDirectories: readonly string[];
  /** The features that this release lacks. See versions.ts. */
  readonly lacks: readonly string[];
}
