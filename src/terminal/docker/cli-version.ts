/** The version details of an imitated docker CLI. */
export interface CliVersion {
  readonly version: string;
  readonly commit: string;
  readonly go: string;
  readonly built: string;
  readonly os: string;
  readonly arch: string;
  /** The minor version of the newest API that this CLI supports. */
  readonly api: number;
}

const machine = { os: 'linux', arch: 'amd64' } as const;

export const cli28: CliVersion = {
  version: '28.2.2',
  commit: 'e6534b4',
  go: 'go1.24.3',
  built: 'Fri May 30 12:07:14 2025',
  ...machine,
  api: 50,
};

const cli29: CliVersion = {
  version: '29.5.2',
  commit: '79eb04c',
  go: 'go1.26.3',
  built: 'Wed May 20 16:33:30 2026',
  ...machine,
  api: 54,
};

/** Returns the CLI version that is released together with an engine, given the engine's newest API minor version. */
export function cliFor(engineApi: number): CliVersion {
  return engineApi > 51 ? cli29 : cli28;
}

/** The User-Agent header that the CLI sends to engines. */
export const userAgent = `Docker-Client/${cli28.version} (${cli28.os})`;
