// Compares what a real engine answered with what the simulation answers, step by step. The recording's own client says how closely two
// recordings of the real engine agree in a step, and so must ours. Left out is what differs between any two machines: IDs, as long
// as the same object has the same one throughout, and the digests and ages of images.

/** A recording has the answer beside the request; the client keeps it as `got`. */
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

// An engine's own ID, the prefix of its IPv6 networks, and digests. Debian adds a suffix to the version of its engines.
const masks = [
  [/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, '<engine>'],
  [/\bfd[0-9a-f]{2}(:[0-9a-f]{1,4}){2}(?=:)/g, '<prefix>'],
  [/sha256:[0-9a-f]{12,64}/g, 'sha256:<digest>'],
  [/(\d\.\d+)\+dfsg\d*/g, '$1'],
  // Go gives them in any order.
  [/(?<=Insecure Registries:)(\n +\S+)+/g, (list) => list.split('\n').sort().join('\n')],
];
const isID = (text) => /^[0-9a-f]{64}$/.test(text);
/** Lists of networks, which clients and engines sort by ID. */
const byNetwork = new Set(['Networks', 'VirtualIPs', 'NetworksAttachments']);
const networkOf = (one) => one.Target ?? one.NetworkID ?? one.Network?.ID ?? '';

/** Takes out of answers what differs between any two machines; `place` tells when both sides first showed an ID. */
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
    // The docker command writes down the ports of a range in any order.
    if (key === 'Ports' && Array.isArray(value)) return [...value].sort((a, b) => a.TargetPort - b.TargetPort);
    if (Array.isArray(value)) {
      const list = byNetwork.has(key) ? this.#sorted(value, networkOf) : value;
      return list.map((one) => this.of(one, key));
    }
    if (value === null || typeof value !== 'object') return value;
    const fields = Object.entries(value).map(([name, one]) => [name, this.of(one, name)]);
    // What is listed by IDs comes in an order of chance.
    if (!Object.keys(value).some(isID)) return Object.fromEntries(fields);
    return fields.sort(([, one], [, other]) => (nameOf(one) < nameOf(other) ? -1 : 1));
  }

  #text(text, key) {
    if (key === 'stdout' && /^\s*[[{]/.test(text)) {
      try {
        // A template may print several values in one line.
        const values = text.trimEnd().split(/(?<=[\]}]) (?=[[{])/);
        return values.map((one) => JSON.stringify(this.of(JSON.parse(one)))).join(' ');
      } catch {
        // The text only begins like a value.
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
 * Numbers the IDs of one answer. An object has the number that it got when both sides first showed it; new ones are numbered as they
 * come. Short forms count as the long ones.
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

/** Each step that was compared, with the lines that differ. */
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

/** The lines that differ, as closely as is looked: with IDs masked, or sorted, where recordings differ in them. */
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
