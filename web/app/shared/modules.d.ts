declare module '*.css';
declare module '*.wasm' {
  /** The file's URL, relative to the script that imports it. */
  const url: string;
  export default url;
}
