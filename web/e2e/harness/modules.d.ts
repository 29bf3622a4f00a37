declare module 'emvqr' {
  interface Field {
    data: string | Record<string, Field>;
  }
  /** Throws if the CRC is wrong. */
  export function decode(payload: string): Record<string, Field>;
}

declare module 'emvqr/emvqr/crc.js' {
  const crc: { computeCRC: (text: string) => string };
  export default crc;
}
