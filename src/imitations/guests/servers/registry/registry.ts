import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { goError, goResponse, parsePath } from '../../../../simulation/daemon/guests/http';
import type { ImageDefinition } from '../../../../simulation/daemon/images/definition';
import { writeConfiguration } from '../../../../simulation/daemon/images/image-configuration';
import { digestFromName } from '../../../../simulation/daemon/images/registry';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { logTime } from '../../../../simulation/unix/log-time';
import { engineLogin, isLoggedIn } from '../../../../simulation/unix/programs/accounts/passwords';
import { blobDigests, isDigest, parseRegistryJson, RegistryStore } from './store';

const type = 'application/vnd.docker.distribution.manifest.v2+json';

const usual = { 'docker-distribution-api-version': 'registry/2.0', 'x-content-type-options': 'nosniff' };
const ofJson = { ...usual, 'content-type': 'application/json; charset=utf-8' };

const reply = (status: number, value: unknown, headers: Readonly<Record<string, string>> = {}): HttpReply =>
  goResponse(status, `${JSON.stringify(value)}\n`, { ...ofJson, ...headers });

const refusal = (status: number, code: string, message: string, detail?: unknown, headers = {}): HttpReply =>
  reply(status, { errors: [{ code, message, detail }] }, headers);

/**
 * Imitates the `registry` image. Pushed images are stored in the container's files, so they are lost with it unless a
 * volume holds them.
 */
export class RegistryServer implements Server {
  readonly state = null;

  constructor(private readonly process: Process) {}

  /** True for version 2, recognized by its configuration folder, which version 3 moved. */
  get #isOld(): boolean {
    return this.process.fs.isFolder('/etc/docker/registry');
  }

  /**
   * Returns a 401 response if `htpasswd` rejects the request. Simulated engines send no password, and are trusted when
   * they claim to have one.
   */
  #withoutLogin({ headers, method }: HttpRequest, path: string, name: string): HttpReply | undefined {
    const { env, fs } = this.process;
    const users = fs.read(env.get('REGISTRY_AUTH_HTPASSWD_PATH') ?? '');
    if (!env.has('REGISTRY_AUTH_HTPASSWD_PATH') || users === undefined) return undefined;
    if (
      isLoggedIn(
        users.split('\n').filter((line) => line.includes(':$2')),
        headers.authorization,
      )
    )
      return undefined;
    const [Type, Name, Action] = name
      ? ['repository', name, { GET: 'pull', HEAD: 'pull', DELETE: 'delete' }[method] ?? 'push']
      : ['registry', 'catalog', '*'];
    const realm = { 'www-authenticate': `Basic realm="${env.get('REGISTRY_AUTH_HTPASSWD_REALM') ?? ''}"` };
    return refusal(
      401,
      'UNAUTHORIZED',
      'authentication required',
      path === '/v2/' ? null : [{ Type, Class: '', Name, Action }],
      realm,
    );
  }

  answer(_port: number, request: HttpRequest): HttpReply {
    const answer = this.#answer(request);
    const { method, path, headers, client = '127.0.0.1' } = request;
    const line = `"${method} ${path} HTTP/1.1" ${answer.status} ${answer.body.length} "" "${headers['user-agent'] ?? ''}"`;
    // Log only an engine's pushes. Engines also query the registry for explanations, which must have no side effects.
    if (!request.isProbe && (method === 'PUT' || headers.authorization !== engineLogin))
      this.process.stdout(`${client} - - [${logTime(this.process.sim.now)}] ${line}\n`);
    return answer;
  }

  #answer(request: HttpRequest): HttpReply {
    const { method } = request;
    const store = new RegistryStore(this.process);
    const { path, query } = parsePath(request.path);
    const { fs } = this.process;
    if (path === '/') return goResponse(200, '', { 'cache-control': 'no-cache' });
    if (path === '/v2')
      return goResponse(301, '<a href="/v2/">Moved Permanently</a>.\n\n', {
        'content-type': 'text/html; charset=utf-8',
        'docker-distribution-api-version': 'registry/2.0',
        location: '/v2/',
      });
    const [, name = '', kind, reference = ''] =
      /^\/v2\/([^A-Z]+)\/(manifests|blobs|tags(?=\/list$))\/(uploads\/.*|[^/]+)$/.exec(path) ?? [];
    if (!kind && !/^\/v2\/(?:_catalog)?$/.test(path)) return goError(404, '404 page not found', usual);
    const refused = this.#withoutLogin(request, path, name);
    if (refused) return refused;
    if (path === '/v2/') return goResponse(200, '{}', ofJson);
    const isList = !kind || kind === 'tags';
    if (isList ? method !== 'GET' : !/^(?:GET|HEAD)$/.test(method) && store.isOn('maintenance_readonly'))
      return goError(405, 'Method not allowed', { ...usual, allow: isList ? 'GET' : 'GET, HEAD' });
    if (kind === 'manifests') return this.#manifest(store, name, reference, request);
    if (kind === 'blobs') {
      const body = isDigest(reference) ? store.read(reference) : '';
      if (body === undefined) return refusal(404, 'BLOB_UNKNOWN', 'blob unknown to registry', reference);
      if (!isDigest(reference) || (method !== 'HEAD' && (method !== 'GET' || body === '')))
        return goError(
          501,
          "# The simulated registry keeps no layers' contents, and takes images from docker alone",
          usual,
        );
      return goResponse(200, body, {
        ...usual,
        'content-type': 'application/octet-stream',
        'docker-content-digest': reference,
      });
    }
    if (kind && !fs.isFolder(store.manifests(name)))
      return refusal(404, 'NAME_UNKNOWN', 'repository name not known to registry', { name });
    const all = kind ? store.tags(name) : store.names();
    // Version 2 of the registry doesn't paginate tags.
    if (kind && (this.#isOld || all.length === 0)) return reply(200, { name, tags: all.length > 0 ? all : null });
    const n = Number(query.get('n')) || (kind ? all.length : 100);
    const hasLimit =
      !kind && !this.process.env.has('REGISTRY_CATALOG_MAXENTRIES') && !store.settings?.includes('maxentries');
    if (n > 1_000 && hasLimit)
      return refusal(400, 'PAGINATION_NUMBER_INVALID', 'invalid number of results requested', { n });
    const rest = all.filter((one) => one.replaceAll('/', ' ') > (query.get('last') ?? '').replaceAll('/', ' '));
    const part = rest.slice(0, n);
    const link = `<${path}?last=${encodeURIComponent(part.at(-1) ?? '')}&n=${n}>; rel="next"`;
    return reply(200, kind ? { name, tags: part } : { repositories: part }, rest.length > n ? { link } : {});
  }

  /**
   * Stores a pushed manifest. The manifest states its own digest, as the simulation doesn't compute digests. Layer
   * files stay empty.
   */
  #put(store: RegistryStore, name: string, reference: string, { body, headers }: HttpRequest): HttpReply {
    const { fs, machine } = this.process;
    const architecture = machine?.architecture;
    const manifest = parseRegistryJson(body);
    const digest = manifest.annotations?.digest;
    if (!isDigest(digest) || !headers['content-type']?.startsWith(type))
      return refusal(400, 'MANIFEST_INVALID', 'manifest invalid', {});
    const image = parseRegistryJson<ImageDefinition>(manifest.annotations?.['swarmscope.image']);
    const settings = { architecture, config: writeConfiguration(image), created: image.created, os: 'linux' };
    for (const [at, part] of blobDigests(manifest).entries()) {
      fs.write(`${store.blob(part)}/data`, at === 0 ? JSON.stringify(settings) : '');
      fs.write(`${store.root}/repositories/${name}/_layers/sha256/${part.slice(7)}/link`, part);
    }
    fs.write(`${store.blob(digest)}/data`, body);
    const own = `sha256/${digest.slice(7)}`;
    const ofTag = isDigest(reference) ? [] : [`tags/${reference}/current`, `tags/${reference}/index/${own}`];
    for (const folder of [`revisions/${own}`, ...ofTag]) fs.write(`${store.manifests(name)}/${folder}/link`, digest);
    return goResponse(201, '', { ...usual, 'docker-content-digest': digest });
  }

  #manifest(store: RegistryStore, name: string, reference: string, request: HttpRequest): HttpReply {
    if (request.method === 'PUT') return this.#put(store, name, reference, request);
    const { fs } = this.process;
    const isTag = !isDigest(reference);
    const digest = isTag ? store.digestOf(name, reference) : reference;
    const revision = `${store.manifests(name)}/revisions/sha256/${digest?.slice(7)}`;
    const content = digest && fs.exists(`${revision}/link`) ? store.read(digest) : undefined;
    if (request.method === 'DELETE') {
      if ((this.#isOld || !isTag) && !store.isOn('delete'))
        return refusal(405, 'UNSUPPORTED', 'The operation is unsupported.');
      if (this.#isOld && isTag) return refusal(400, 'DIGEST_INVALID', 'provided digest did not match uploaded content');
      if (content === undefined) return refusal(404, 'MANIFEST_UNKNOWN', 'manifest unknown');
      if (!isTag) fs.remove(revision);
      for (const tag of store.tags(name))
        if (tag === reference || store.digestOf(name, tag) === reference)
          fs.remove(`${store.manifests(name)}/tags/${tag}`);
      return goResponse(202, '', usual);
    }
    if (digest === undefined || content === undefined)
      return refusal(
        404,
        'MANIFEST_UNKNOWN',
        'manifest unknown',
        isTag ? { Tag: reference } : { Name: name, Revision: reference },
      );
    const found = (body: string, kind: string, id: string): HttpReply =>
      goResponse(200, body, { ...usual, 'content-type': kind, 'docker-content-digest': id, etag: `"${id}"` });
    if (!this.#isOld || !isTag || request.headers.accept?.includes(type)) return found(content, type, digest);
    // Clients that don't accept schema 2 get a schema 1 manifest, whose digest can't be looked up in the registry.
    const [config = '', ...layers] = blobDigests(parseRegistryJson(content));
    const fsLayers = layers.reverse().map((blobSum) => ({ blobSum }));
    const history = layers.map((_, at) => ({ v1Compatibility: (at === 0 && store.read(config)) || '{}' }));
    const { architecture } = this.process.machine ?? {};
    const old = JSON.stringify({ schemaVersion: 1, name, tag: reference, architecture, fsLayers, history }, null, 3);
    return found(old, type.replace('v2+json', 'v1+prettyjws'), digestFromName('schema 1', old));
  }
}
