/** The host names of the two nodes that a problem affects. */
interface NodePair {
  readonly from: string;
  readonly to: string;
}

/** The name of the proxy that causes a problem, and the proxy's `setting` that fixes it. */
interface ProxyCause {
  readonly proxy: string;
  readonly setting: string;
}

/** The cause of a failed lookup or request. Its kind is the code of a cause in `rules`, which has its explanation and fix. */
export type Trouble =
  | ({ readonly kind: 'node-unreachable' } & NodePair)
  | ({ readonly kind: 'data-port-closed'; readonly port: number } & NodePair)
  | ({ readonly kind: 'gossip-port-closed' } & NodePair)
  | ({ readonly kind: 'esp-blocked'; readonly network: string } & NodePair)
  | ({ readonly kind: 'large-packets'; readonly network: string; readonly largest: number } & NodePair)
  | { readonly kind: 'advertised-address'; readonly node: string; readonly address: string }
  | { readonly kind: 'checksum-offload'; readonly node: string }
  | { readonly kind: 'no-ipvs'; readonly node: string }
  | { readonly kind: 'idle-timeout'; readonly service: string; readonly seconds: number; readonly isDropped?: boolean }
  | ({ readonly kind: 'kept-connection'; readonly address: string; readonly backend: string } & ProxyCause)
  | ({ readonly kind: 'outdated-task-list'; readonly address: string; readonly seconds: number } & ProxyCause)
  | ({ readonly kind: 'wrong-network'; readonly service: string; readonly network: string } & ProxyCause)
  | ({ readonly kind: 'cached-address'; readonly name: string; readonly address: string } & ProxyCause)
  | { readonly kind: 'hidden-client'; readonly address: string }
  | { readonly kind: 'mesh-without-ipv6'; readonly port: number }
  | {
      readonly kind: 'subnet-hides-address';
      readonly network: string;
      readonly subnet: string;
      readonly address: string;
    }
  | {
      readonly kind: 'subnet-overlap';
      readonly service: string;
      readonly network: string;
      readonly node: string;
      readonly bridge: string;
    }
  | { readonly kind: 'subnet-full'; readonly service: string; readonly network: string }
  | {
      readonly kind: 'ambiguous-name';
      readonly name: string;
      readonly network: string;
      readonly services: readonly string[];
    }
  | { readonly kind: 'no-registry-auth'; readonly service: string; readonly node: string; readonly image: string }
  | { readonly kind: 'stale-record'; readonly node: string; readonly service: string; readonly address: string }
  | { readonly kind: 'search-skipped'; readonly name: string; readonly fullName: string; readonly ndots: number };
