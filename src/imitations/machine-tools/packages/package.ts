export interface MachinePackage {
  /** Matches the package's names in different distributions. */
  readonly names: RegExp;
  readonly version: string;
  /** The `[Service]` settings of the package's systemd units, by unit name. */
  readonly units: Readonly<Record<string, string>>;
}
