// What the usual languages and servers log about the causes that only a log shows.

export const unresolvedText =
  /ENOTFOUND|EAI_AGAIN|getaddrinfo|no such host|server misbehaving|bad address|UnknownHost|unknown (?:\w+ )?(?:server )?host|host not found|could not (?:be resolved|resolve|translate host name)|(?:failed|unable) to resolve|name or service not known|name does not resolve|failure in name resolution/i;

export const refusedText = /ECONNREFUSED|connection refused|ConnectionRefused|connect to \w+ server on .*\(111\)/i;

export const killedText =
  /out of memory|OutOfMemory|\bOOM ?kill|\bSIGKILL\b|(?:terminated|exited|killed) (?:by|on) signal 9\b|^Killed$|\d Killed\b/i;

export const missingDatabaseText = /database \S+ does not exist|unknown database/i;
