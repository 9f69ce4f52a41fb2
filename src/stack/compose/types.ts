import type { Labels, Nanoseconds } from '../../api';
import type { YamlMap } from '../yaml/values';

/**
 * The contents of stack files after interpolation, with short forms expanded. Keys follow the Compose format, and
 * values are decoded as Docker does. Zero values are omitted.
 */
export interface ComposeConfig {
  readonly version: string;
  /** The services in file order, or sorted by name if several files were merged. */
  readonly services: Readonly<Record<string, ComposeService>>;
  readonly networks: Readonly<Record<string, ComposeNetwork>>;
  readonly volumes: Readonly<Record<string, ComposeVolume>>;
  readonly secrets: Readonly<Record<string, ComposeFileObject>>;
  readonly configs: Readonly<Record<string, ComposeFileObject>>;
  readonly extras?: YamlMap;
}

export interface ComposeService {
  readonly build?: ComposeBuild;
  readonly cap_add?: readonly string[];
  readonly cap_drop?: readonly string[];
  readonly cgroupns_mode?: string;
  readonly cgroup_parent?: string;
  readonly command?: readonly string[];
  readonly configs?: readonly FileReference[];
  readonly container_name?: string;
  readonly credential_spec?: { readonly config?: string; readonly file?: string; readonly registry?: string };
  readonly depends_on?: readonly string[];
  readonly deploy?: ComposeDeploy;
  readonly devices?: readonly string[];
  readonly dns?: readonly string[];
  readonly dns_search?: readonly string[];
  readonly domainname?: string;
  readonly entrypoint?: readonly string[];
  /** Null marks a variable that is listed without a value. */
  readonly environment?: Readonly<Record<string, string | null>>;
  readonly env_file?: readonly string[];
  readonly expose?: readonly string[];
  readonly external_links?: readonly string[];
  /** Entries of the form `host:address`. */
  readonly extra_hosts?: readonly string[];
  readonly hostname?: string;
  readonly healthcheck?: ComposeHealthcheck;
  readonly image?: string;
  readonly init?: boolean;
  readonly ipc?: string;
  readonly isolation?: string;
  readonly labels?: Labels;
  readonly links?: readonly string[];
  readonly logging?: { readonly driver?: string; readonly options?: Labels };
  readonly mac_address?: string;
  readonly network_mode?: string;
  /** Null marks a network that is joined without options. */
  readonly networks?: Readonly<Record<string, ComposeAttachment | null>>;
  readonly pid?: string;
  readonly ports?: readonly ComposePort[];
  readonly privileged?: boolean;
  readonly read_only?: boolean;
  readonly restart?: string;
  readonly secrets?: readonly FileReference[];
  readonly security_opt?: readonly string[];
  readonly shm_size?: string;
  readonly stdin_open?: boolean;
  readonly stop_grace_period?: Nanoseconds;
  readonly stop_signal?: string;
  readonly sysctls?: Labels;
  readonly tmpfs?: readonly string[];
  readonly tty?: boolean;
  readonly ulimits?: Readonly<Record<string, ComposeUlimit>>;
  readonly user?: string;
  readonly userns_mode?: string;
  readonly volumes?: readonly ComposeMount[];
  readonly working_dir?: string;
  readonly extras?: YamlMap;
}

export interface ComposeBuild {
  readonly context?: string;
  readonly dockerfile?: string;
  readonly args?: Readonly<Record<string, string | null>>;
  readonly labels?: Labels;
  readonly cache_from?: readonly string[];
  readonly extra_hosts?: readonly string[];
  readonly network?: string;
  readonly target?: string;
}

export interface ComposeDeploy {
  readonly mode?: string;
  readonly replicas?: number;
  readonly labels?: Labels;
  readonly update_config?: ComposeUpdate;
  readonly rollback_config?: ComposeUpdate;
  readonly resources?: {
    readonly limits?: { readonly cpus?: string; readonly memory?: number; readonly pids?: number };
    readonly reservations?: {
      readonly cpus?: string;
      readonly memory?: number;
      readonly generic_resources?: readonly ComposeGenericResource[];
    };
  };
  readonly restart_policy?: {
    readonly condition?: string;
    readonly delay?: Nanoseconds;
    readonly max_attempts?: number;
    readonly window?: Nanoseconds;
  };
  readonly placement?: {
    readonly constraints?: readonly string[];
    readonly preferences?: readonly { readonly spread?: string }[];
    readonly max_replicas_per_node?: number;
  };
  readonly endpoint_mode?: string;
}

export interface ComposeUpdate {
  readonly parallelism?: number;
  readonly delay?: Nanoseconds;
  readonly failure_action?: string;
  readonly monitor?: Nanoseconds;
  readonly max_failure_ratio?: number;
  readonly order?: string;
}

export interface ComposeGenericResource {
  readonly discrete_resource_spec?: { readonly kind?: string; readonly value?: number };
}

export interface ComposeHealthcheck {
  readonly test?: readonly string[];
  readonly timeout?: Nanoseconds;
  readonly interval?: Nanoseconds;
  readonly retries?: number;
  readonly start_period?: Nanoseconds;
  readonly start_interval?: Nanoseconds;
  readonly disable?: boolean;
}

export interface ComposeAttachment {
  readonly aliases?: readonly string[];
  readonly driver_opts?: Labels;
  readonly ipv4_address?: string;
  readonly ipv6_address?: string;
}

export interface ComposePort {
  readonly mode?: string;
  readonly target?: number;
  readonly published?: number;
  readonly protocol?: string;
}

export interface ComposeMount {
  readonly type?: string;
  readonly source?: string;
  readonly target?: string;
  readonly read_only?: boolean;
  readonly consistency?: string;
  readonly bind?: { readonly propagation?: string };
  readonly volume?: { readonly nocopy?: boolean; readonly subpath?: string };
  readonly image?: { readonly subpath?: string };
  readonly tmpfs?: { readonly size?: number };
  readonly cluster?: Readonly<Record<string, never>>;
}

/** A service's reference to a secret or config. */
export interface FileReference {
  readonly source?: string;
  readonly target?: string;
  readonly uid?: string;
  readonly gid?: string;
  readonly mode?: number;
}

export interface ComposeUlimit {
  readonly single?: number;
  readonly soft?: number;
  readonly hard?: number;
}

export interface ComposeNetwork {
  readonly name?: string;
  readonly driver?: string;
  readonly driver_opts?: Labels;
  readonly ipam?: { readonly driver?: string; readonly config?: readonly { readonly subnet?: string }[] };
  readonly external?: boolean;
  readonly internal?: boolean;
  readonly attachable?: boolean;
  readonly labels?: Labels;
  readonly extras?: YamlMap;
}

export interface ComposeVolume {
  readonly name?: string;
  readonly driver?: string;
  readonly driver_opts?: Labels;
  readonly external?: boolean;
  readonly labels?: Labels;
  readonly extras?: YamlMap;
}

/** A top-level declaration of a secret or config. */
export interface ComposeFileObject {
  readonly name?: string;
  /** An absolute path, unless the object is external or has a driver. */
  readonly file?: string;
  readonly external?: boolean;
  readonly labels?: Labels;
  readonly driver?: string;
  readonly driver_opts?: Labels;
  readonly template_driver?: string;
  readonly extras?: YamlMap;
}
