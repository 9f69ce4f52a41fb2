import { jsonScalarText } from '../../../../formats/json';
import type { HttpReply } from '../../../../simulation/daemon/guest';
import { json, unknownReply } from '../../../../simulation/daemon/guests/http';
import {
  isInAssumedMount,
  JsonFileStore,
  lowerCaseFields,
  parseObjectOrEmpty,
} from '../../../../simulation/daemon/guests/json-file';
import { sha256 } from '../../../../simulation/swarm/ca/sha256';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { durationNanoseconds } from './influxql';

interface Setup {
  readonly user: string;
  readonly org: string;
  readonly bucket: string;
  readonly seconds: number;
  /** The hash of the operator's token. */
  readonly sum: string;
}

const refusal = (status: number, code: string, message: string): HttpReply => json(status, { code, message });
const named = (kind: string, name: string) => ({ id: sha256(`${kind} ${name}`).slice(0, 16), name });

function bucketsOf({ org, bucket, seconds }: Setup) {
  const one = (name: string, type: string, everySeconds: number) => {
    const retentionRules = [{ type: 'expire', everySeconds }];
    return { ...named('bucket', name), orgID: named('org', org).id, type, retentionRules };
  };
  return [one(bucket, 'user', seconds), one('_monitoring', 'system', 604_800), one('_tasks', 'system', 259_200)];
}

/** Imitates InfluxDB 2's initial setup, and the lists of organisations and buckets that result from it. */
export class Influxdb2 {
  readonly #kept: JsonFileStore<{ setup?: Setup }>;

  constructor(private readonly process: Process) {
    this.#kept = new JsonFileStore(process, '/var/lib/influxdb2/influxdb.simulated', 1, () => {
      if (this.#variable('MODE') !== 'setup') return {};
      const [user, org, bucket] = [this.#variable('USERNAME'), this.#variable('ORG'), this.#variable('BUCKET')];
      const seconds = durationNanoseconds(this.#variable('RETENTION')) / 1e9;
      return { setup: { user, org, bucket, seconds, sum: sha256(this.#variable('ADMIN_TOKEN')) } };
    });
  }

  #variable(name: string): string {
    const { env, fs } = this.process;
    const file = env.get(`DOCKER_INFLUXDB_INIT_${name}_FILE`);
    return (file ? fs.read(file)?.replace(/\n+$/, '') : env.get(`DOCKER_INFLUXDB_INIT_${name}`)) ?? '';
  }

  answer(path: string, query: ReadonlyMap<string, string>, { method, headers, body }: HttpRequest): HttpReply {
    const [, part] =
      /^(?:\/api\/v2|(?=\/query|\/write))\/(setup|buckets|orgs|query|write|authorizations|users|me)\/?$/.exec(path) ??
      [];
    const tokenFile = this.process.env.get('DOCKER_INFLUXDB_INIT_ADMIN_TOKEN_FILE');
    if (tokenFile && isInAssumedMount(this.process, tokenFile)) return unknownReply;
    if (!part || this.#variable('MODE') === 'upgrade') return unknownReply;
    return this.#kept.use((data) => {
      const { setup } = data;
      if (part === 'setup' && method === 'POST') return this.#setUp(data, body);
      if (part === 'setup') return { ...json(200, {}), body: `{\n\t"allowed": ${!setup}\n}` };
      const token = /^(?:Token|Bearer) (.+)/i.exec(headers.authorization ?? '')?.[1];
      // Without a known setup, accept any token: `influx setup` isn't simulated and could have chosen it.
      const fits = token !== undefined && (!setup || setup.sum === sha256(token));
      // The version 1 endpoints also accept a user name and password.
      const hasAccount = !path.startsWith('/api/') && (query.has('p') || /^Basic /i.test(headers.authorization ?? ''));
      if (!fits && !headers.cookie && !hasAccount) return refusal(401, 'unauthorized', 'unauthorized access');
      const isPlain = method === 'GET' && [...query.keys()].every((name) => /^(?:org|orgID|name)$/.test(name));
      if (!setup || !isPlain || (part !== 'orgs' && part !== 'buckets')) return unknownReply;
      const org = named('org', setup.org);
      if ((query.get('orgID') ?? org.id) !== org.id) return unknownReply;
      if ((query.get('org') ?? org.name) !== org.name)
        return refusal(404, 'not found', `organization name "${query.get('org')}" not found`);
      if (part === 'orgs') return json(200, { orgs: [org] });
      const buckets = bucketsOf(setup).filter(({ name }) => name === (query.get('name') ?? name));
      return buckets.length > 0 ? json(200, { buckets }) : unknownReply;
    });
  }

  #setUp(data: { setup?: Setup }, body: string): HttpReply {
    if (data.setup) return refusal(422, 'conflict', 'onboarding has already been completed');
    const given = lowerCaseFields(parseObjectOrEmpty(body));
    const [user, org, bucket] = [
      jsonScalarText(given.username),
      jsonScalarText(given.org),
      jsonScalarText(given.bucket),
    ];
    if (!user || !org || !bucket) return refusal(400, 'empty value', 'onboard failed, missing value');
    const seed = `${this.process.hostname} ${this.process.sim.now}`;
    const token = jsonScalarText(given.token) || `${(sha256(seed) + sha256(`${seed}.`)).slice(0, 86)}==`;
    data.setup = {
      user,
      org,
      bucket,
      seconds: Number(jsonScalarText(given.retentionperiodseconds)) || 0,
      sum: sha256(token),
    };
    const auth = { token, status: 'active', orgID: named('org', org).id, org, user };
    return json(201, { user: named('user', user), org: named('org', org), bucket: bucketsOf(data.setup)[0], auth });
  }
}
