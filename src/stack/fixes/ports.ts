const tlsSchemes: ReadonlySet<unknown> = new Set(['https', 'wss', 'grpcs', 'rediss', 'amqps', 'mqtts', 'ldaps']);

/** True if a client that uses TLS would get a port that probably doesn't. Another number can't repair its address. */
export const losesTls = (scheme: string | undefined, port: number): boolean =>
  tlsSchemes.has(scheme?.toLowerCase()) && port % 1_000 !== 443;
