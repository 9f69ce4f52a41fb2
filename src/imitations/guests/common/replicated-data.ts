import type { HttpReply } from '../../../simulation/daemon/guest';
import { JsonFileStore } from '../../../simulation/daemon/guests/json-file';
import { hashText } from '../../../simulation/runtime/hash';
import type { Process } from '../../../simulation/unix';
import { hostAddresses, httpRequest, parseUrl } from '../../../simulation/unix';

/** Replicates data among the servers of a cluster. Each server keeps a copy on its volume, and the newest copy wins. */
export function replicatedData<Data>(
  process: Process,
  file: string,
  cluster: string,
  label: string,
  first: () => Data,
) {
  const kept = new JsonFileStore(process, file, 8, () => ({ changes: 0, data: first() }));
  // Puts a checksum before a copy. The checksum shows that the copy is well formed and comes from this cluster.
  const sealed = (text: string) => `${hashText(cluster + text)}\n${text}`;
  const takeNewer = (copy: { changes: number }, given = '') => {
    const text = given.slice(given.indexOf('\n') + 1);
    const other = given === sealed(text) ? (JSON.parse(text) as typeof copy) : copy;
    return sealed(JSON.stringify(other.changes > copy.changes ? Object.assign(copy, other) : copy));
  };
  const ask = (url: string, body = '') => {
    const { host = '', port = 0 } = parseUrl(url) ?? {};
    const [address] = hostAddresses(process, host);
    const outcome = address ? process.http(address, port, httpRequest('/', { method: 'PEER', body })) : undefined;
    return outcome?.kind === 'answer' && outcome.headers.cluster === cluster ? outcome : undefined;
  };
  return {
    answerPeer: (given: string): HttpReply =>
      kept.use((copy) => ({ status: 200, headers: { cluster, label }, body: takeNewer(copy, given) })),
    /**
     * Calls `work` with the newest data and the labels of the peers that respond. `work` must check for a majority
     * before it writes.
     */
    use(peers: readonly string[], work: (data: Data, labels: (string | undefined)[]) => HttpReply): HttpReply {
      const answers = peers.map((url) => ask(url));
      const labels = answers.map((one) => one?.headers.label);
      const reply = kept.use((copy) => {
        for (const one of answers) takeNewer(copy, one?.body);
        const [before, reply] = [JSON.stringify(copy), work(copy.data, labels)];
        if (JSON.stringify(copy) !== before) copy.changes++;
        return reply;
      });
      const { body } = this.answerPeer('');
      for (const [at, one] of answers.entries()) if (one && one.body !== body) ask(peers[at]!, body);
      return reply;
    },
  };
}
