// Imitates MinIO. It serves the simulated `mc`, which sends its commands as JSON, and simple HTTP requests for objects.
import { assumedText } from '../../../../api';
import { arrayOrEmpty, jsonScalarText } from '../../../../formats/json';
import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { json, parsePath, unknownReply } from '../../../../simulation/daemon/guests/http';
import type { Fields } from '../../../../simulation/daemon/guests/json-file';
import { fieldsOf, parseObjectOrEmpty } from '../../../../simulation/daemon/guests/json-file';
import { mediaTypeOfFile } from '../../../../simulation/daemon/guests/site';
import { timestamp } from '../../../../simulation/runtime';
import type { Process } from '../../../../simulation/unix';
import { byteLength } from '../../../../simulation/unix/files/file-facts';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { optionValue } from '../../../../simulation/unix/option-value';
import { replicatedData } from '../../common/replicated-data';
import type { McAnswer } from './mc';

/**
 * An object or a bucket. An object's path starts with its bucket, and a bucket's path ends in a slash. Large objects
 * have no `text`.
 */
type Item = { path: string; size: number; time: number; text?: string | undefined };
/** MinIO's stored state. `guessed` lists what unsimulated commands may have changed: `users` or `objects`. */
type Data = { items: Item[]; open: string[]; guessed: string[] };

const wrongPassword =
  'The request signature we calculated does not match the signature you provided. Check your key and signing method.';
const isBucket = (path: string): boolean => /^[a-z\d][a-z\d.-]{1,61}[a-z\d]\/$/.test(path);

/** Expands a range such as `a{1...3}` to `a1`, `a2` and `a3`. */
function expanded(text: string): string[] {
  const [range = '', from = '1', to = '1'] = /\{(\d+)\.\.\.(\d+)\}/.exec(text) ?? [];
  const at = (step: number) => text.replace(range, range && String(Number(from) + step).padStart(from.length, '0'));
  return Array.from({ length: Math.min(64, Number(to) - Number(from) + 1) }, (_, step) => at(step));
}

/** Returns the root user's name or password, or undefined if the simulation doesn't know it. */
function rootOf({ env, fs }: Process, name: string, old: string, ofBitnami: string): string | undefined {
  const read = (key: string) => fs.read(normalizePath(env.get(`MINIO_${key}_FILE`) ?? old, '/run/secrets'))?.trim();
  const given = [name, old.toUpperCase()].map((key) => read(key) || env.get(`MINIO_${key}`)).find(Boolean);
  if (given === assumedText || env.has('MINIO_CONFIG_ENV_FILE')) return undefined;
  return given ?? (env.has('BITNAMI_APP_NAME') ? ofBitnami : 'minioadmin');
}

/** Returns the error with which MinIO exits if the root user's name or password is too short. */
export function minioTrouble(process: Process): string | undefined {
  const user = rootOf(process, 'ROOT_USER', 'access_key', 'minio') ?? 'minio';
  const password = rootOf(process, 'ROOT_PASSWORD', 'secret_key', 'miniosecret') ?? 'miniosecret';
  if (byteLength(user) >= 3 && byteLength(password) >= 8) return undefined;
  return 'FATAL Unable to validate credentials inherited from the shell environment: Invalid credentials\n      > Please provide correct credentials\n      HINT:\n        MINIO_ROOT_USER length should be at least 3, and MINIO_ROOT_PASSWORD length at least 8 characters\n';
}

export function minioLog(usual: string, argv: readonly string[]): string {
  const [api, ui] = ['--address', '--console-address'].map((flag) => /:\d+$/.exec(optionValue(argv, flag) ?? '')?.[0]);
  const at = (line: string, port = ':9000') => line.replaceAll(':9000', port);
  return usual.replace(/API(: .*\n)/, (_, urls) => `API${at(urls, api)}${ui ? `WebUI${at(urls, ui)}` : ''}`);
}

function listing(items: readonly Item[], start: string, isDeep: boolean): string[] {
  const lines = items.flatMap(({ path, size, time }) => {
    const name = path.slice(start.lastIndexOf('/') + 1).replace(/\/.*/s, isDeep ? '$&' : '/');
    const power = Math.floor(Math.log2(size || 1) / 10);
    const amount = (size / 1_024 ** power).toFixed(power > 0 && size < 10 * 1_024 ** power ? 1 : 0);
    const what =
      name.endsWith('/') && !isDeep
        ? '     0B'
        : `${`${amount}${['', 'Ki', 'Mi', 'Gi'][power]}B`.padStart(7)} STANDARD`;
    const line = `[${timestamp(time).slice(0, 19).replace('T', ' ')} UTC]${what} ${name}`;
    return path.startsWith(start) && name && !(isDeep && isBucket(path)) ? [[name, line] as const] : [];
  });
  // Objects come before folders.
  return [...new Map(lines).values()].sort((a, b) => (isDeep ? 0 : Number(a.endsWith('/')) - Number(b.endsWith('/'))));
}

/** Runs an `mc` command on one target of the form `ALIAS/BUCKET/KEY`. */
function act(data: Data, asked: Fields, time: number): McAnswer {
  const [command, place, name] = [
    jsonScalarText(asked.command),
    jsonScalarText(asked.place),
    jsonScalarText(asked.name),
  ];
  const [alias, bucket = '', ...key] = place.split('/');
  const [path, isDeep] = [bucket && `${bucket}/${key.join('/')}`, asked.isDeep === true];
  const below = (start: string) => data.items.filter((item) => item.path.startsWith(start));
  const put = (path: string, size = 0, text?: string) => {
    const others = data.items.filter((item) => item.path !== path);
    data.items = [...others, { path, size, time, text }].sort((a, b) => (a.path < b.path ? -1 : 1));
  };
  const [inside, has] = [path.replace(/[^/]$/, '$&/'), below(`${bucket}/`).length > 0];
  const missing = (error: string): McAnswer => (data.guessed.includes('objects') ? {} : { error });
  if (command === 'rb' && !isBucket(path)) return {};
  if (command === 'mb') {
    const mistake = bucket.length < 3 ? 'cannot be shorter than 3 characters' : 'contains invalid characters';
    if (!isBucket(`${bucket}/`)) return { error: `Bucket name ${mistake}` };
    if (has && isBucket(path) && !asked.mayExist)
      return { error: 'Your previous request to create the named bucket succeeded and you already own it.' };
    for (const made of [`${bucket}/`, inside]) if (below(made).length === 0) put(made, 0, '');
    return { lines: [`Bucket created successfully \`${place}\`.`] };
  }
  if (command === 'stat') return below(path).length > 0 || !path ? {} : missing('Object does not exist.');
  if (command === 'ls' && data.guessed.includes('objects')) return {};
  if (!has && command === 'rb' && asked.isForced) return { lines: [] };
  if (!has && command === 'anonymous') return missing('The specified bucket does not exist.');
  if (!has && (path || command !== 'ls')) return missing(`Bucket \`${bucket}\` does not exist.`);
  if (command === 'ls') return { lines: listing(data.items, below(inside).length > 0 ? inside : path, isDeep) };
  if (command === 'pipe' || command === 'cp') {
    const isFolder = command === 'cp' && (asked.isMany || path === inside || below(inside).length > 0);
    const to = isFolder ? inside + name : path;
    put(to, Number(jsonScalarText(asked.size)) || 0, typeof asked.text === 'string' ? asked.text : undefined);
    return {
      lines: [
        `${name ? `\`${jsonScalarText(asked.from)}\`` : `${jsonScalarText(asked.size)} bytes`} -> \`${alias}/${to}\``,
      ],
    };
  }
  if (command === 'rb' && below(path).length > 1 && !asked.isForced)
    return {
      fatal: `\`${place}\` is not empty. Retry this command with ‘--force’ flag if you want to remove \`${place}\` and all its contents `,
    };
  if (command === 'anonymous' || command === 'rb') {
    data.open = [
      ...data.open.filter((start) => !start.startsWith(path)),
      ...(/^(?:download|public)$/.test(name) ? [path] : []),
    ];
    if (name) return { lines: [`Access permission for \`${place}\` is set to \`${name.replace('none', 'private')}\``] };
    data.items = data.items.filter((item) => !item.path.startsWith(path));
    return { lines: [`Removed \`${place}\` successfully.`] };
  }
  const all = below(isDeep && command !== 'rm' && below(inside).length > 0 ? inside : path);
  const found = all.filter((item) => (isDeep || item.path === path) && !isBucket(item.path));
  if (found.length === 0 && !(isDeep && (command === 'rm' || isBucket(path))))
    return missing(`Object does not exist${command === 'cat' ? '.' : ''}`);
  if (command === 'rm') data.items = data.items.filter((item) => !found.includes(item));
  if (command === 'rm') return { lines: found.map((item) => `Removed \`${alias}/${item.path}\`.`) };
  if (found.some(({ text }) => text === undefined)) return { error: 'The simulation keeps no contents over 1 MiB.' };
  return {
    lines: [],
    files: found.flatMap(({ path, text = '' }) => (path.endsWith('/') ? [] : [[`${alias}/${path}`, text]])),
  };
}

function page(data: Data, path: string): HttpReply {
  const [bucket, key] = path.split(/\/(.*)/s);
  const isOpen = data.open.some((start) => path.startsWith(start));
  const item = isOpen ? data.items.find((one) => one.path === path) : undefined;
  if (item?.text !== undefined)
    return { status: 200, headers: { 'content-type': mediaTypeOfFile(path) }, body: item.text };
  if (item || data.guessed.includes('objects')) return unknownReply;
  const [code, text] = isOpen ? ['NoSuchKey', 'The specified key does not exist.'] : ['AccessDenied', 'Access Denied.'];
  const body = `<?xml version="1.0" encoding="UTF-8"?>\n<Error><Code>${code}</Code><Message>${text}</Message><Key>${key}</Key><BucketName>${bucket}</BucketName><Resource>/${path}</Resource></Error>`;
  return { status: isOpen ? 404 : 403, headers: { 'content-type': 'application/xml' }, body };
}

export function openMinio(process: Process, argv = process.argv): Server {
  const { env, fs, sim } = process;
  const listed = (name: string): string[] => env.get(`MINIO_${name}`)?.match(/[^\s,;]+/g) ?? [];
  const portOf = (flag: string, ...names: readonly string[]) =>
    Number((optionValue(argv, flag) ?? names.flatMap(listed)[0])?.replace(/.*:/, '')) || undefined;
  const api = portOf('--address', 'ADDRESS', 'API_PORT_NUMBER');
  const own = api ?? 9_000;
  const ofConsole = portOf('--console-address', 'CONSOLE_ADDRESS', 'CONSOLE_PORT_NUMBER');
  const given = argv.filter((word, at) => at > 0 && word.includes('/') && !/^-[CS]$|dir$/.test(argv[at - 1]!));
  const drives = [...given.filter((word) => !/^-|bin\/minio$/.test(word)), ...listed('VOLUMES')].flatMap(expanded);
  const hosts = [...drives.flatMap((url) => /:\/\/([^/]+)/.exec(url)?.[1] ?? []), ...listed('DISTRIBUTED_NODES')];
  const peers = [...new Set(hosts.flatMap(expanded))].map((host) => (host.includes(':') ? host : `${host}:${own}`));
  const drive = expanded(drives[0] ?? (env.has('BITNAMI_APP_NAME') ? '/bitnami/minio/data' : '/data'))[0] ?? '';
  const folder = normalizePath(drive.replace(/^\w+:\/\/[^/]*/, ''), process.cwd);
  const store = replicatedData<Data>(process, `${folder}/.minio.sys/simulated`, 'minio', 'up', () => {
    // Initial buckets are the folders that scripts created, plus `MINIO_DEFAULT_BUCKETS` in Bitnami's image.
    const folders = fs.list(folder).filter((name) => isBucket(`${name}/`) && fs.isFolder(`${folder}/${name}`));
    const named = env.has('BITNAMI_APP_NAME') ? listed('DEFAULT_BUCKETS') : [];
    const paths = [...folders, ...named].map((name) => name.replace(/:.*|$/, '/')).sort();
    const open = named.flatMap((name) => /(.*):(?:download|public)$/.exec(name)?.[1]?.concat('/') ?? []);
    const guessed = folders.some((name) => fs.list(`${folder}/${name}`).length > 0) ? ['objects'] : [];
    return { items: paths.map((path) => ({ path, size: 0, time: sim.now })), open, guessed };
  });
  const command = (data: Data, asked: Fields): McAnswer => {
    const user = rootOf(process, 'ROOT_USER', 'access_key', 'minio') ?? asked.accessKey;
    const password = rootOf(process, 'ROOT_PASSWORD', 'secret_key', 'miniosecret') ?? asked.secretKey;
    if (asked.command === 'ready') return { lines: [`The cluster '${jsonScalarText(asked.place)}' is ready`] };
    if (!asked.accessKey) return {};
    if (asked.accessKey === user && asked.secretKey !== password) return { error: wrongPassword };
    if (asked.accessKey !== user && !data.guessed.includes('users'))
      return { error: 'The Access Key Id you provided does not exist in our records.' };
    if (asked.command === 'guess') data.guessed = [...new Set([...data.guessed, jsonScalarText(asked.name)])];
    if (asked.command === 'alias' || asked.command === 'guess') return { lines: [] };
    if (asked.command !== 'cp') return act(data, asked, sim.now);
    const answers = arrayOrEmpty(asked.files).map((file) => act(data, { ...asked, ...fieldsOf(file) }, sim.now));
    return answers.find(({ lines }) => !lines) ?? { lines: answers.flatMap(({ lines = [] }) => lines) };
  };
  return {
    listens(port) {
      if (port === own || port === ofConsole) return true;
      return (api && port === 9_000) || (ofConsole && port === 9_001) ? false : undefined;
    },
    answer(port, { method, path, headers, body }) {
      if (method === 'PEER') return store.answerPeer(body);
      const isPlain = /^(?:GET|HEAD) \/(?!minio\/)[^/?]+\/[^?]+$/.test(`${method} ${path}`) && !headers.authorization;
      const isKnown = isPlain || /^\/minio\/(?:simulated|health\/cluster)$/.test(path);
      if (!isKnown || port !== own || argv.includes('gateway')) return unknownReply;
      return store.use(peers, (data, labels) => {
        const asked = parseObjectOrEmpty(body);
        // Reads need half of the servers, and writes need more than half.
        const needed =
          peers.length + (isPlain || /^(?:alias|cat|get|ls|stat)$/.test(jsonScalarText(asked.command)) ? 0 : 1);
        if (peers.length > 0 && 2 * labels.filter(Boolean).length < needed) return { status: 503, body: '' };
        if (isPlain) return page(data, parsePath(path.replaceAll('+', '%2B')).path.slice(1));
        return method === 'POST' ? json(200, { mc: command(data, asked) }) : unknownReply;
      });
    },
  };
}
