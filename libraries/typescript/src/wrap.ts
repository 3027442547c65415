/* eslint-disable @typescript-eslint/no-explicit-any -- No ORM is a dependency, so their objects have no types here. */
const wrapped = new WeakMap<object, Set<string>>();

/** Replaces a method of an ORM, only once, with `around`. That gets a function which makes the original call. */
export function wrap(owner: any, method: string, around: (this: any, original: () => any, ...parameters: any[]) => unknown): void {
  const methods = wrapped.get(owner) ?? new Set<string>();
  if (!Object.isExtensible(owner) || methods.has(method)) return;
  wrapped.set(owner, methods.add(method));
  const original = owner[method];
  owner[method] = function (...parameters: unknown[]) {
    return around.call(this, () => original.apply(this, parameters), ...parameters);
  };
}
