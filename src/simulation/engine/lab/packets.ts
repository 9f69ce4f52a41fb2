import type { NodeRoute } from '../routes/answers';
import { controlRoute } from './clock';

/** Streams the packets on a machine's network interface, for `tcpdump` on that machine. */
export const packetRoute: NodeRoute = controlRoute(
  'GET',
  '/lab/nodes/{id}/packets',
  ({ engine: { cluster }, params }) => {
    const tap = cluster.wire.tunnels.tapOf(cluster.machine(params.id!).name, cluster.sim);
    return {
      status: 200,
      headers: { 'Content-Type': 'application/x-ndjson' },
      stream: (sink) => {
        sink.write('\n');
        sink.onClose(tap((packets) => sink.write(`${JSON.stringify(packets)}\n`)));
      },
    };
  },
);
