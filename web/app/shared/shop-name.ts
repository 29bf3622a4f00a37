// A shop's name is public only while the label of its campaign grant repeats it.
const GRANT_LABEL_BYTES_MAX = 64;

/** As much of a name as a grant's label holds. */
export const grantLabel = (name: string): string =>
  name.slice(0, new TextEncoder().encodeInto(name, new Uint8Array(GRANT_LABEL_BYTES_MAX)).read);
