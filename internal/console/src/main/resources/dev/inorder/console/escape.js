// Makes control, bidi and other invisible characters visible.

const INVISIBLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/gu;

const escapeUnit = unit =>
  unit === '\n' ? '\\n' : `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** The escapes are JSON's, so compact JSON text keeps its meaning. */
export const escaped = text =>
  text.replace(INVISIBLE, character => character.split('').map(escapeUnit).join(''));
