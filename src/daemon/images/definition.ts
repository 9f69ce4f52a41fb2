import type { Architecture, HealthConfig } from '../../api';
import type { Content } from '../../formats/far-bytes';
import type { Micros } from '../../sim';
import type { Userland } from '../../unix';
import type { FileFacts } from '../../unix/files/file-facts';

/** How the process of an image behaves when it runs as it was made to run. */
export interface Behaviour {
  /** It ends by itself after this time; absent: it runs until it is told to stop. */
  readonly runsFor?: Micros | undefined;
  /** Exit code when it ends by itself. */
  readonly exitCode?: number;
  /** Exit code on the stop signal; `ignored`: it must be killed (137). */
  readonly onTerm: number | 'ignored';
  /** Time from the stop signal to the exit. */
  readonly termDelay?: Micros;
  /**
   * Text of its log right after the start. `{{hostname}}` stands for the container's host name, `{{time FORMAT}}` for the
   * time as `date` prints it, `{{env NAME}}` for a variable of the image, `{{address}}` for the container's own,
   * `{{address NAME}}` for that of a host. At `{{await HOST:PORT LINE}}` it writes the line each second, until that port answers.
   */
  readonly logs?: string;
  /** Lines that a database writes after it has made its files, before `readyLogs`. */
  readonly firstLogs?: string;
  /** Lines that it writes once it answers. */
  readonly readyLogs?: string;
  /** Text of its log when it is told to stop. */
  readonly stopLogs?: string;
  /** The line of its log for each request that `http` answers, with `{{client}}`, `{{clientPort}}`, `{{method}}` and `{{path}}`. */
  readonly requestLogs?: string;
  /** Files that it writes when it starts. */
  readonly writes?: Readonly<Record<string, string>>;
  /** It leaves those that are there already, and its `logs` show their texts in place of new ones. */
  readonly writesOnce?: boolean;
  /** Time from the start until it answers on its ports. */
  readonly readyAfter?: Micros;
  /** TCP ports it answers on. */
  readonly listens?: readonly number[];
  /** It also answers on the ports that its stack uses, and an application among its files runs. */
  readonly anyPort?: boolean;
  /** Names of hosts, with or without a port, that must answer; else it answers with 503, and its health checks fail. */
  readonly needs?: readonly string[];
  /** Bytes it needs; a lower memory limit ends it as out of memory with 137. */
  readonly memory?: number;
  /** HTTP answers by path; `*` for all others. `{{hostname}}` as in `logs`. `{{variables}}` is all variables in JSON, and `{{installed}}` shows whether Nextcloud is. `-> /login` leads to another page. */
  readonly http?: Readonly<Record<string, string>>;
  /** Headers of these answers, in their order. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Its web server, which is made with the first request, so containers that nobody asks cost nothing. */
  readonly site?: string;
  /** Its own HTTP server, where fixed texts do not do (TALK-17). */
  readonly server?: string;
}

/** Variables without which an image ends right after its start. */
export interface Requirement {
  /** One of these must have a value; `NAME_FILE` does as well, and `NAME=VALUE` only with that value. */
  readonly any: readonly string[];
  /** What the image writes before it ends. */
  readonly log: string;
  readonly exitCode: number;
}

/** Settings with which an image's own program ends right after its start. */
export interface Refusal {
  /** Variables that may not have a value. */
  readonly variables?: readonly string[];
  /** Names of settings; those below them, behind a dot, are meant as well unless the name ends in `=`. */
  readonly any?: readonly string[];
  /** All settings but these. */
  readonly except?: readonly string[];
  /** Variables that name a server which has no address when the program asks it: `{{host}}` in the text. */
  readonly hosts?: readonly string[];
  /** Settings that name a file which is not there. With the variable `unless`, the entry script may make it. */
  readonly files?: readonly string[];
  /** Folders where nothing may be mounted, as long as `unless`, a variable of the image, has the image's value. */
  readonly mounts?: readonly string[];
  readonly unless?: string;
  /** The folder for its data, which it must be allowed to write unless that variable is set: `PATH`, or `SETTING=PATH` where a flag or variable may name another. */
  readonly folder?: string;
  /** Settings that the program takes. It refuses a name that is spelled almost like one of these; it may take further settings. */
  readonly misspelt?: readonly string[];
  /** Programs that read a long flag with one dash as letters refuse each that begins with one of these words. */
  readonly oneDash?: readonly string[];
  /** The first version that refuses them. */
  readonly from?: string;
  /** The text that the program writes: `{{setting}}` is the argument without dashes, `{{name}}` its name, `{{node}}` the part before a dot, `{{file}}`
   * the file that is missing or the folder, `{{letter}}` the name's first letter. */
  readonly log: string;
  readonly exitCode: number;
}

/** What one instruction of a Dockerfile made. */
export interface BuildStep {
  /** Same instructions on the same files give the same ID. */
  readonly id: string;
  readonly createdBy: string;
  /** The step stands for a whole image of the catalogue, which these instructions made. */
  readonly instructions?: readonly string[];
  readonly comment?: string;
  /** Bytes. */
  readonly size: number;
  readonly created: string;
}

/** One entry of the image catalogue. */
export interface ImageDefinition {
  /** Familiar repository name: `nginx`, `vfarcic/go-demo`. */
  readonly name: string;
  /** The tags a strict registry knows besides `latest`. */
  readonly tags?: readonly string[];
  readonly entrypoint?: readonly string[];
  readonly command?: readonly string[];
  /** The entrypoint is a script that runs its arguments (`docker-entrypoint.sh`). */
  readonly entrypointRunsArguments?: boolean;
  /**
   * That script gives what is no program of the image to the image's own one: `server /data` of minio. A text names a program that
   * its commands go to first: `ps` of docker.
   */
  readonly subcommands?: boolean | string;
  /** Its command is a shell with a script that only the image has: by itself it is the server. */
  readonly scripted?: boolean;
  readonly env?: readonly string[];
  /** The newest release of each series: a tag such as `1.18` means one of these. */
  readonly releases?: readonly string[];
  readonly exposedPorts?: readonly string[];
  /**
   * Further TCP ports, which a setting or a plugin opens. Where this is given, also when it is empty, the image answers nowhere
   * else unless somebody configures it.
   */
  readonly otherPorts?: readonly number[];
  readonly workingDir?: string;
  readonly user?: string;
  /** Users that the image brings, by name: the number of each and of its group, as `101`, or `472:0`; a home may follow behind a second colon. */
  readonly accounts?: Readonly<Record<string, string>>;
  /** Folders that belong, with all in them, to its user and to the group of root, which may write there, too. */
  readonly userFolders?: readonly string[];
  readonly volumes?: readonly string[];
  readonly labels?: Readonly<Record<string, string>>;
  readonly stopSignal?: string;
  readonly healthcheck?: HealthConfig;
  readonly onBuild?: readonly string[];
  /** The shell that runs commands that are no lists, of later builds as well. */
  readonly shell?: readonly string[];
  readonly author?: string;
  /** Contents by path; a path that ends in a slash is a folder. */
  readonly files?: Readonly<Record<string, Content>>;
  /** Paths of its system's files that a build or a committed container took away. */
  readonly removed?: readonly string[];
  /** Modes and owners that somebody gave to its files. */
  readonly facts?: Readonly<Record<string, FileFacts>>;
  /** Symbolic links with their targets. */
  readonly links?: Readonly<Record<string, string>>;
  /** Programs on its PATH besides those of its base. */
  readonly tools?: readonly string[];
  /** The texts that some of its tools print while its server is ready, and the answers to lines such as `vault version|-v`. */
  readonly outputs?: Readonly<Record<string, string>>;
  /** Nobody described its programs: it also has those that its containers are told to run. */
  readonly anyTool?: boolean;
  readonly required?: readonly Requirement[];
  readonly refuses?: readonly Refusal[];
  /** Commands of its usual health checks. */
  readonly checks?: readonly string[];
  /** Which common set of programs and files it has. */
  readonly base: Userland | 'scratch';
  /** What it was built for; everything when absent. */
  readonly platforms?: readonly Architecture[];
  /** Bytes. */
  readonly size: number;
  /** The digest of its layer, where several images have the same one. */
  readonly layer?: string;
  /** RFC 3339. */
  readonly created: string;
  readonly behaviour: Behaviour;
  /** It came from `docker import` rather than from a build: its history is one nameless layer. */
  readonly imported?: boolean;
  /** The comment that `docker import --message` gave it. */
  readonly message?: string;
  /** Assumed for a name that is in no catalogue. */
  readonly unknown?: boolean;
  /** The image of a registry that it was made from, at first. */
  readonly madeFrom?: string;
  /** The tag of that image. */
  readonly madeFromTag?: string;
  /** Somebody made it here: what its servers do, by the names of their programs in the images that it was made from. */
  readonly servers?: Readonly<Record<string, Behaviour>>;
  /** Its build left nothing to guess but the contents of packages and libraries. */
  readonly complete?: boolean;
  /** The origin of a built image: the same again gives the same image. */
  readonly buildKey?: string;
  /** The ID that its build gives, where a build without the cache has made it beside the image of that ID. */
  readonly renews?: string;
  /** The steps that it was built in, newest first. */
  readonly steps?: readonly BuildStep[];
}
