/** The subset of node-pty that we use. Its bundled types are declared under a different package name. */
declare module 'node-pty' {
  export interface Terminal {
    readonly pid: number;
    /** The path of the program's side of the terminal. */
    readonly ptsName: string;
    /** Chunks are Buffers when `encoding` is null. */
    onData(listener: (bytes: Buffer) => void): void;
    onExit(listener: (end: { readonly exitCode: number; readonly signal?: number }) => void): void;
    write(text: string): void;
    resize(columns: number, rows: number): void;
    /** Stops reading the program's output until `resume` is called. */
    pause(): void;
    resume(): void;
    /** The stream behind `write`. It is the only source of backpressure for input. */
    readonly _socket: import('node:stream').Writable;
  }
  export function spawn(
    file: string,
    argv: readonly string[],
    options: {
      readonly name: string;
      readonly cols: number;
      readonly rows: number;
      readonly cwd: string;
      readonly env: Readonly<Record<string, string>>;
      readonly encoding: null;
    },
  ): Terminal;
}
