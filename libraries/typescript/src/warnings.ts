const LIMIT = 1000;

/** Returns a function that passes each message on only once. */
export function onceEach<Rest extends unknown[]>(report: (message: string, ...rest: Rest) => void): typeof report {
  const reported = new Set<string>();
  return (message, ...rest) => {
    if (reported.has(message) || reported.size >= LIMIT) return;
    reported.add(message);
    report(message, ...rest);
  };
}

export const warnOnce = onceEach(message => process.emitWarning(message));
