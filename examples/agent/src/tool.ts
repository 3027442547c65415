import type { RequestListener } from 'node:http';

/** Stands in for an API that honours idempotency keys. The first call of every action fails, before or after its work. */
export function flakyTool(effects: string[], say: (line: string) => void): RequestListener {
  const [called, done] = [new Set<string>(), new Set<string>()];
  return (request, response) => {
    const action = String(request.url).slice(1);
    const key = String(request.headers['idempotency-key']);
    const isFirst = !called.has(action);
    called.add(action);
    if (isFirst && action !== 'charge') {
      say(`${action} fails with 503`);
      response.writeHead(503).end();
    } else if (done.has(key)) {
      say(`${action} is called again with the same key, and does nothing`);
      response.end();
    } else {
      done.add(key);
      effects.push(action);
      say(`${action} is done${isFirst ? ', but its response is lost' : ''}`);
      if (isFirst) response.destroy();
      else response.end();
    }
  };
}
