import { useState } from 'preact/hooks';
import { brand } from '../brand.ts';
import { useObservable } from '../hooks.ts';
import { Text } from './content.tsx';

/** The top of every page. Without a name or a logo, it is a stripe in the bank's colour. */
export function BrandBar() {
  const { name, colour, logo } = useObservable(brand);
  const [isLogoMissing, setLogoMissing] = useState(false);
  if (!name && !colour && !logo) return null;
  return (
    <section class="brand-bar no-print" aria-label={name}>
      {logo && !isLogoMissing && <img src={logo} alt="" onError={() => setLogoMissing(true)} />}
      {name && <Text>{name}</Text>}
    </section>
  );
}
