// QR codes (ISO/IEC 18004) of up to 106 bytes: versions 1 to 5, each with the lowest correction level and one block of data.

const WORDS = [[19, 7], [34, 10], [55, 15], [80, 20], [108, 26]];

// The field of 256 elements over x^8 + x^4 + x^3 + x^2 + 1.
const powers = new Uint8Array(510);
const logarithms = new Uint8Array(256);
for (let exponent = 0, value = 1; exponent < 255; exponent++) {
  powers[exponent] = powers[exponent + 255] = value;
  logarithms[value] = exponent;
  value = (value << 1) ^ (value & 128 ? 0x11d : 0);
}
const times = (left, right) => (left && right ? powers[logarithms[left] + logarithms[right]] : 0);

function correction(data, count) {
  let generator = [1];
  for (let root = 0; root < count; root++) {
    const next = [...generator, 0];
    generator.forEach((factor, place) => { next[place + 1] ^= times(factor, powers[root]); });
    generator = next;
  }
  const rest = [...data, ...Array(count).fill(0)];
  for (let place = 0; place < data.length; place++) {
    const factor = rest[place];
    generator.forEach((own, offset) => { rest[place + offset] ^= times(own, factor); });
  }
  return rest.slice(data.length);
}

const bitsOf = (value, count) => Array.from({ length: count }, (_, place) => (value >> (count - 1 - place)) & 1);

function codewords(bytes, [room, count]) {
  const bits = [...bitsOf(4, 4), ...bitsOf(bytes.length, 8), ...Array.from(bytes, (byte) => bitsOf(byte, 8)).flat()];
  bits.push(...Array(Math.min(4, 8 * room - bits.length)).fill(0));
  bits.push(...Array((8 - (bits.length % 8)) % 8).fill(0));
  const data = Array.from({ length: bits.length / 8 }, (_, place) => parseInt(bits.slice(8 * place, 8 * place + 8).join(''), 2));
  for (let filler = 0xec; data.length < room; filler ^= 0xec ^ 0x11) data.push(filler);
  return [...data, ...correction(data, count)];
}

/** The modules of a text, row by row, true for dark ones; nothing if the text is too long. */
export function modules(text) {
  const bytes = new TextEncoder().encode(text);
  const version = WORDS.findIndex(([room]) => bytes.length + 2 <= room) + 1;
  if (version === 0) return null;
  const size = 17 + 4 * version;
  const grid = Array.from({ length: size }, () => Array(size).fill(null));
  const put = (x, y, dark) => { if (grid[y]?.[x] !== undefined) grid[y][x] = dark; };
  const square = (x, y, reach, light) => {
    for (let down = -reach; down <= reach; down++) {
      for (let right = -reach; right <= reach; right++) put(x + right, y + down, !light.includes(Math.max(Math.abs(right), Math.abs(down))));
    }
  };
  for (let place = 0; place < size; place++) { put(6, place, place % 2 === 0); put(place, 6, place % 2 === 0); }
  for (const [x, y] of [[3, 3], [size - 4, 3], [3, size - 4]]) square(x, y, 4, [2, 4]);
  if (version > 1) square(size - 7, size - 7, 2, [1]);
  // Level L and mask 0, with their own correction.
  const format = bitsOf(0b111011111000100, 15).reverse();
  format.forEach((bit, place) => {
    const dark = bit === 1;
    put(8, place < 6 ? place : place < 8 ? place + 1 : size - 15 + place, dark);
    put(place < 8 ? size - 1 - place : place < 9 ? 7 : 14 - place, 8, dark);
  });
  put(8, size - 8, true);
  const bits = codewords(bytes, WORDS[version - 1]).flatMap((word) => bitsOf(word, 8));
  let next = 0;
  for (let right = size - 1, upward = true; right > 0; right -= 2, upward = !upward) {
    if (right === 6) right = 5;
    for (let step = 0; step < size; step++) {
      const y = upward ? size - 1 - step : step;
      for (const x of [right, right - 1]) {
        if (grid[y][x] === null) grid[y][x] = (bits[next++] === 1) !== ((x + y) % 2 === 0);
      }
    }
  }
  return grid;
}

/** The picture of a text, dark on light whatever the page's colours; nothing if the text is too long. */
export function picture(text) {
  const grid = modules(text);
  if (!grid) return null;
  const of = (name, attributes) => {
    const element = document.createElementNS('http://www.w3.org/2000/svg', name);
    Object.entries(attributes).forEach(([key, value]) => element.setAttribute(key, value));
    return element;
  };
  const size = grid.length + 8;
  const svg = of('svg', { viewBox: `0 0 ${size} ${size}`, class: 'qr', role: 'img', 'aria-label': 'QR' });
  const dark = grid.flatMap((row, y) => row.flatMap((is, x) => (is ? [`M${x + 4} ${y + 4}h1v1h-1z`] : [])));
  svg.append(of('rect', { width: size, height: size, fill: '#fff' }), of('path', { d: dark.join(''), fill: '#000' }));
  return svg;
}
