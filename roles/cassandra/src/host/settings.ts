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

/** What the role tells its host program about the member. */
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
