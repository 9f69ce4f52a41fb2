export interface MachinePackage {
  /** Names under which the systems have it. */
  readonly names: RegExp;
  readonly version: string;
  /** The settings of its services by name. */
  readonly units: Readonly<Record<string, string>>;
}
