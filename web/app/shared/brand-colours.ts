// A bank may choose any colour. These shades of it keep WCAG's contrast of 4.5:1 wherever the pages use them.
type Channels = number[];

const channelsOf = (colour: string): Channels => [1, 3, 5].map((at) => parseInt(colour.slice(at, at + 2), 16));
const hexOf = (channels: Channels): string => `#${channels.map((each) => each.toString(16).padStart(2, '0')).join('')}`;

function luminance(colour: string): number {
  const [red = 0, green = 0, blue = 0] = channelsOf(colour)
    .map((each) => each / 255)
    .map((each) => (each <= 0.04045 ? each / 12.92 : ((each + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

export function contrast(one: string, other: string): number {
  const ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
  return Math.max(ratio, 1 / ratio);
}

/** Mixes in as little black (0) or white (255) as it takes to be read on a background. */
function readableOn(background: string, colour: string, towards: 0 | 255): string {
  for (let share = 0; ; share += 1) {
    const shade = hexOf(channelsOf(colour).map((each) => Math.round(each + ((towards - each) * share) / 100)));
    if (share === 100 || contrast(shade, background) >= 4.7) return shade;
  }
}

/** The variables that `base.css` reads. The two backgrounds are its `--surface-2`, which gives the least contrast. */
export const brandVariables = (colour: string) => ({
  '--brand': colour,
  '--on-brand': contrast(colour, '#ffffff') >= 4.5 ? '#ffffff' : '#000000',
  '--brand-on-light': readableOn('#e9edf0', colour, 0),
  '--brand-on-dark': readableOn('#272f36', colour, 255),
});
