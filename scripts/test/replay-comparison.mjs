// Compares a real engine's recorded responses with the simulation's, step by step. In each step, the simulation must
// match as closely as two recordings of the real engine match each other. Differences between any two machines are
// ignored: the digests and ages of images, and IDs, as long as each object keeps its ID.

/** Converts a recorded step to the recording client's form, in which the response is in the field `got`. */
export function recordedStep({
  exit,
  stdout,
  stderr,
  status,
  responseHeaders,
  json,
  ndjson,
  text,
  otherRun: _,
  ...step
}) {
  if (step.api && status !== undefined) {
    return {
      ...step,
      got: { status, headers: responseHeaders, ...(json === undefined ? { ndjson, text } : { json }) },
    };
  }
  return step.cmd && exit !== undefined ? { ...step, got: { exit, stdout, stderr } } : step;
}

// Masks for an engine's ID, its IPv6 network prefix, digests, and the suffix that Debian adds to the engine's version.
const masks = [
  [/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, '<engine>'],
  [/\bfd[0-9a-f]{2}(:[0-9a-f]{1,4}){2}(?=:)/g, '<prefix>'],
  [/sha256:[0-9a-f]{12,64}/g, 'sha256:<digest>'],
  [/(\d\.\d+)\+dfsg\d*/g, '$1'],
  // The engine lists insecure registries in random order, so they are sorted.
  [/(?<=Insecure Registries:)(\n +\S+)+/g, (list) => list.split('\n').sort().join('\n')],
];
const isID = (text) => /^[0-9a-f]{64}$/.test(text);
/** The fields with lists of networks, which clients and engines sort by network ID. */
const byNetwork = new Set(['Networks', 'VirtualIPs', 'NetworksAttachments']);
const networkOf = (one) => one.Target ?? one.NetworkID ?? one.Network?.ID ?? '';

/**
 * Normalizes responses by removing the differences between any two machines. `place` returns an ID's rank by its first
 * appearance on both sides.
 */
class Plain {
  #client;
  #place;

  constructor(client, place) {
    this.#client = client;
    this.#place = place;
  }

  of(value, key) {
    if (key === 'CertIssuerPublicKey' || key === 'JoinTokens') return `<${key}>`;
    if (key === 'Created' && typeof value === 'number') return '<time>';
    if (typeof value === 'string') return this.#text(value, key);
    if (key === 'InsecureRegistryCIDRs') return [...value].sort();
    // The docker command sends the ports of a range in random order.
    if (key === 'Ports' && Array.isArray(value)) return [...value].sort((a, b) => a.TargetPort - b.TargetPort);
    if (Array.isArray(value)) {
      const list = byNetwork.has(key) ? this.#sorted(value, networkOf) : value;
      return list.map((one) => this.of(one, key));
    }
    if (value === null || typeof value !== 'object') return value;
    const fields = Object.entries(value).map(([name, one]) => [name, this.of(one, name)]);
    // An object whose keys are IDs has a random order, so its entries are sorted by name.
    if (!Object.keys(value).some(isID)) return Object.fromEntries(fields);
    return fields.sort(([, one], [, other]) => (nameOf(one) < nameOf(other) ? -1 : 1));
  }

  #text(text, key) {
    if (key === 'stdout' && /^\s*[[{]/.test(text)) {
      try {
        // A `--format` template may print several JSON values on one line.
        const values = text.trimEnd().split(/(?<=[\]}]) (?=[[{])/);
        return values.map((one) => JSON.stringify(this.of(JSON.parse(one)))).join(' ');
      } catch {
        // The output only looks like JSON, so it is compared as text.
      }
    }
    const known = masks.reduce((rest, [pattern, mask]) => rest.replace(pattern, mask), this.#client.scrubText(text));
    return known.replace(/(?<=^Networks: ).+/gm, (list) => this.#sorted(list.split(' ').sort()).join(' '));
  }

  #sorted(list, idOf = (id) => id) {
    return [...list].sort((one, other) => this.#place(idOf(one)) - this.#place(idOf(other)));
  }
}

const nameOf = (value) => value?.Name ?? '';

const isSame = (one, other) => one.startsWith(other) || other.startsWith(one);

/**
 * Numbers the IDs in one response. A known object keeps the number from its first appearance on both sides, and new IDs
 * are numbered in order. A short ID equals its long form.
 */
class Numbers {
  fresh = [];
  #known;
  #side;

  constructor(known, side) {
    this.#known = known;
    this.#side = side;
  }

  of(id) {
    const at = this.#known.findIndex((pair) => isSame(pair[this.#side], id));
    if (at >= 0) return at + 1;
    const place = this.fresh.findIndex((one) => isSame(one, id));
    if (place < 0) return this.#known.length + this.fresh.push(id);
    if (id.length > this.fresh[place].length) this.fresh[place] = id;
    return this.#known.length + place + 1;
  }
}

/** Compares a recording with the simulation's responses. Returns each compared step with its differing lines. */
export function compareRecording(client, steps, answered) {
  const levels = client.LEVELS;
  const known = [];
  const both = () => [new Numbers(known, 0), new Numbers(known, 1)];
  const [theirs, ours] = [0, 1].map(
    (side) =>
      new Plain(client, (id) => {
        const at = known.findIndex((pair) => isSame(pair[side], id));
        return at < 0 ? known.length : at;
      }),
  );
  const results = [];
  steps.forEach((step, index) => {
    if (!step.got) return;
    const there = { ...step, got: theirs.of(step.got) };
    const answer = answered[index].got ?? { exit: 'skipped', stdout: '', stderr: '' };
    const here = { ...answered[index], got: ours.of(answer) };
    const numbers = both();
    const level = client.compare(there, here, ...numbers);
    const agrees = levels.indexOf(level) <= levels.indexOf(step.stable ?? 'same');
    const looked = Math.min(levels.indexOf(step.stable ?? 'same'), 2);
    const lines = agrees ? [] : differing(client, there.got, here.got, both(), looked);
    results.push({ step: index, agrees, what: step.cmd ?? step.api, lines });
    if (level !== 'same') return;
    const [newThere, newHere] = numbers.map(({ fresh }) => fresh);
    known.push(...newThere.map((id, place) => [id, newHere[place]]));
  });
  return results;
}

/**
 * Returns the lines that differ between two responses. `level` decides whether IDs are masked or lists are sorted
 * first.
 */
function differing(client, there, here, [theirs, ours], level) {
  const text = (got, numbers) =>
    Object.entries({ ...got, headers: undefined }).flatMap(([name, value]) => {
      const normal = client.normJson(value, numbers, level);
      return (typeof normal === 'string' ? normal : (JSON.stringify(normal, null, 1) ?? ''))
        .split('\n')
        .map((line) => `${name}: ${line}`);
    });
  return client.lineDiff(text(there, theirs), text(here, ours));
}
