import type { Architecture, HealthConfig } from '../../../api';
import type { Content } from '../../../formats/lazy-bytes';
import type { Micros } from '../../runtime';
import type { Userland } from '../../unix';
import type { FileFacts } from '../../unix/files/file-facts';
import type { MatchedRecord } from './records';
import type { Software } from './software';

/** The behaviour of an image's process when it runs its default command. */
export interface Behaviour {
  /** The time after which the process exits by itself. If absent, it runs until it is stopped. */
  readonly runsFor?: Micros | undefined;
  /** The exit code when the process exits by itself. */
  readonly exitCode?: number;
  /** The exit code on the stop signal, or `ignored` if the process must be killed (137). */
  readonly onTerm: number | 'ignored';
  readonly termDelay?: Micros;
  /**
   * The text logged right after the start. Placeholders: `{{hostname}}`, `{{time FORMAT}}` as `date` prints it, `{{env
   * NAME}}` for a variable of the image, `{{address}}` for the container's address and `{{address NAME}}` for a host's.
   * `{{await HOST:PORT LINE}}` logs LINE every second until that port answers.
   */
  readonly logs?: string;
  /** The lines that a database logs after creating its files, before `readyLogs`. */
  readonly firstLogs?: string;
  /** The lines logged once the server is ready. */
  readonly readyLogs?: string;
  /** The text logged on the stop signal. */
  readonly stopLogs?: string;
  /**
   * The line logged for each request that `http` answers, with `{{client}}`, `{{clientPort}}`, `{{method}}` and
   * `{{path}}`.
   */
  readonly requestLogs?: string;
  readonly writes?: Readonly<Record<string, string>>;
  /** True if existing files in `writes` are kept, and `logs` shows their old content instead of the new. */
  readonly writesOnce?: boolean;
  /** The time from the start until the server answers on its ports. */
  readonly readyAfter?: Micros;
  readonly listens?: readonly number[];
  /**
   * True if the server also answers on any port that its stack expects, and any application code in the image's files
   * is run.
   */
  readonly anyPort?: boolean;
  /** Hosts, with an optional port, that must answer. Otherwise the server returns 503 and its health checks fail. */
  readonly needs?: readonly string[];
  /** The bytes of memory that the process needs. With a lower limit it is OOM-killed with 137. */
  readonly memory?: number;
  /**
   * HTTP responses by path, with `*` for all other paths. `{{hostname}}` works as in `logs`, `{{variables}}` is all
   * variables as JSON, and `{{installed}}` shows whether Nextcloud is installed. `-> /login` redirects.
   */
  readonly http?: Readonly<Record<string, string>>;
  /** The headers of the `http` responses, in order. */
  readonly headers?: Readonly<Record<string, string>>;
  /** The name of the image's web server. It is created on the first request, so idle containers cost nothing. */
  readonly site?: string;
  /** The name of the image's own HTTP server, for cases that fixed texts can't cover (TALK-17). */
  readonly server?: string;
}

/** Environment variables that an image requires. Without them, its container exits right after starting. */
export interface Requirement {
  /** At least one of these variables must be set. `NAME_FILE` counts too, and `NAME=VALUE` requires that value. */
  readonly any: readonly string[];
  readonly log: string;
  readonly exitCode: number;
}

/** Settings that an image's program rejects. With one of them, its container exits right after starting. */
export interface Refusal {
  /** Variables that must not be set. */
  readonly variables?: readonly string[];
  /**
   * The names of rejected settings. Settings nested under a name with a dot are included, unless the name ends in `=`.
   */
  readonly any?: readonly string[];
  /** The only accepted settings. All others are rejected. */
  readonly except?: readonly string[];
  /** Variables that name a host which must resolve. `{{host}}` in `log` is the host that doesn't. */
  readonly hosts?: readonly string[];
  /**
   * Settings that name a file which must exist, unless the variable named in `unless` lets the entrypoint script create
   * it.
   */
  readonly files?: readonly string[];
  /** Folders where nothing may be mounted while the variable named in `unless` has the image's default value. */
  readonly mounts?: readonly string[];
  readonly unless?: string;
  /**
   * The data folder, which must be writable unless the variable named in `unless` is set. Written as `PATH`, or as
   * `SETTING=PATH` if a flag or variable can override it.
   */
  readonly folder?: string;
  /** Known settings of the program. Near misspellings of these are rejected, and other names are accepted. */
  readonly misspelt?: readonly string[];
  /** Long flags that are rejected with a single dash, since the program reads them as separate letters. */
  readonly oneDash?: readonly string[];
  /** The image's first version that rejects the settings. */
  readonly from?: string;
  /**
   * The error that the program logs. `{{setting}}` is the argument without dashes, `{{name}}` its name, `{{node}}` the
   * part before a dot, `{{file}}` the missing file or the folder, and `{{letter}}` the name's first letter.
   */
  readonly log: string;
  readonly exitCode: number;
}

export interface BuildStep {
  /** The step's ID, which is the same for the same instructions on the same files. */
  readonly id: string;
  readonly createdBy: string;
  /** Set if the step stands for a whole catalogue image: the instructions that built that image. */
  readonly instructions?: readonly string[];
  readonly comment?: string;
  /** The step's size in bytes. */
  readonly size: number;
  readonly created: string;
}

export interface ImageDefinition {
  /** Familiar repository name: `nginx`, `vfarcic/go-demo`. */
  readonly name: string;
  /** The image's tags besides `latest`. A registry in strict mode rejects all others. */
  readonly tags?: readonly string[];
  readonly entrypoint?: readonly string[];
  readonly command?: readonly string[];
  /** True if the entrypoint is a script that runs its arguments, such as `docker-entrypoint.sh`. */
  readonly entrypointRunsArguments?: boolean;
  /**
   * True if the entrypoint script passes unknown commands to the image's own program, like minio's `server /data`. A
   * string names a program whose subcommands take precedence over tools, as `docker` does for `ps`.
   */
  readonly subcommands?: boolean | string;
  /**
   * True if the default command is a shell that runs a script which only the real image has. That command is treated as
   * the image's server.
   */
  readonly scripted?: boolean;
  readonly env?: readonly string[];
  /** The newest release of each version series. A short tag such as `1.18` resolves to one of these. */
  readonly releases?: readonly string[];
  readonly exposedPorts?: readonly string[];
  /**
   * Further TCP ports that a setting or plugin opens. If this is set, even to an empty list, the image answers on no
   * other port unless it is configured to.
   */
  readonly otherPorts?: readonly number[];
  readonly workingDir?: string;
  readonly user?: string;
  /**
   * The image's own users by name, as `UID` or `UID:GID`, such as `101` or `472:0`. A home folder may follow a second
   * colon.
   */
  readonly accounts?: Readonly<Record<string, string>>;
  /** Folders that recursively belong to the image's user and the root group, which may also write there. */
  readonly userFolders?: readonly string[];
  readonly volumes?: readonly string[];
  readonly labels?: Readonly<Record<string, string>>;
  readonly stopSignal?: string;
  readonly healthcheck?: HealthConfig;
  readonly onBuild?: readonly string[];
  /** The shell for commands in shell form, also in builds based on this image. */
  readonly shell?: readonly string[];
  readonly author?: string;
  /** Contents by path; a path that ends in a slash is a folder. */
  readonly files?: Readonly<Record<string, Content>>;
  /** The paths of base system files that a build or a committed container removed. */
  readonly removed?: readonly string[];
  /** The modes and owners that were set on the image's files. */
  readonly facts?: Readonly<Record<string, FileFacts>>;
  readonly links?: Readonly<Record<string, string>>;
  /** The programs on the image's PATH in addition to those of its base system. */
  readonly tools?: readonly string[];
  /**
   * Fixed outputs, keyed by the name of a tool or by a command line such as `vault version|-v`. A tool prints its
   * output only while the server is ready.
   */
  readonly outputs?: Readonly<Record<string, string>>;
  /**
   * True if the image's programs are unknown, so any program that its containers are configured to run is assumed to
   * exist.
   */
  readonly anyTool?: boolean;
  /** The oldest version that `tools` describes. Without it, that is the oldest of `tags` and `releases`. */
  readonly toolsSince?: string;
  /** True if `tools` wasn't written for this tag, which may have more programs. */
  readonly hasOtherTools?: boolean;
  readonly software?: Software | undefined;
  /** The fields that the user's own description sets. */
  readonly described?: Partial<ImageDefinition>;
  /** The time from its start until it answers, if the user has described that. */
  readonly startTime?: Micros | undefined;
  /** The image's records from the manager, a registry and a Dockerfile, the strongest first. */
  readonly records?: readonly MatchedRecord[];
  /** For an image that is read from its Dockerfile, the image in its FROM, if that is known. */
  readonly parent?: ImageDefinition;
  readonly required?: readonly Requirement[];
  /** The variables with passwords that the image reads only while it creates its data. `NAME_FILE` counts too. */
  readonly firstStartPasswords?: readonly string[];
  readonly refuses?: readonly Refusal[];
  readonly checks?: readonly string[];
  /** The base system, which determines the common programs and files. */
  readonly base: Userland | 'scratch';
  /** The architectures that the image supports. If absent, it supports all. */
  readonly platforms?: readonly Architecture[];
  /** The image's size in bytes. */
  readonly size: number;
  /** The digest of the image's layer, if several images share it. */
  readonly layer?: string;
  /** The creation time in RFC 3339 format. */
  readonly created: string;
  readonly behaviour: Behaviour;
  /** True if the image came from `docker import`, so its history is one unnamed layer. */
  readonly imported?: boolean;
  readonly message?: string;
  /** True if the image is assumed because its name is in no catalogue. */
  readonly unknown?: boolean;
  /** The registry image on which this image is ultimately based. */
  readonly madeFrom?: string;
  readonly madeFromTag?: string;
  /** Set for an image made in the simulation: the behaviour of the servers that it inherited, by program name. */
  readonly servers?: Readonly<Record<string, Behaviour>>;
  /** True if the simulation knows all files of a built image, except the contents of packages and libraries. */
  readonly complete?: boolean;
  /** A key of the build's inputs. A build with the same key reuses this image. */
  readonly buildKey?: string;
  /**
   * For an image rebuilt without the cache, the ID of the existing image that the same build produces with the cache.
   */
  readonly renews?: string;
  /** The image's build steps, newest first. */
  readonly steps?: readonly BuildStep[];
}
