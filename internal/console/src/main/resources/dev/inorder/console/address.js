// What is shown stands behind the # of the address, so that it can be shared and survives a reload.

/**
 * `{show, type, starts_with, limit, subscription, reader}` for the list, `{flow, from}` for one flow.
 * With `source`, they are about that upstream's flows instead of the producer's.
 */
export const read = () => Object.fromEntries(new URLSearchParams(location.hash.slice(1)));

export const link = parts => '#' + new URLSearchParams(parts);

/** The same address with some parts changed; those that are empty go. */
export const changed = parts =>
  link(Object.entries({ ...read(), ...parts }).filter(([, value]) => value !== ''));

/** Whether a flow's id can begin like this; the address may say anything. */
export const isIdPrefix = text => /^[^\p{Cc}\p{Cs}]{1,255}$/u.test(text);

export const isId = text => isIdPrefix(text) && text !== '.' && text !== '..';
