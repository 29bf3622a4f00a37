const RING = 'M12 3a9 9 0 1 0 0 18a9 9 0 0 0 0-18';

/** Outlines on a grid of 24 by 24. */
const PATHS = {
  alert: 'M12 4l9.5 16h-19zM12 10v4M12 17v.1',
  back: 'M15 5l-7 7 7 7',
  bank: 'M3 9l9-5 9 5zM6 12v5M12 12v5M18 12v5M3 20h18',
  card: 'M3 6h18v4a2 2 0 0 0 0 4v4H3v-4a2 2 0 0 0 0-4zM10 9v1M10 14v1',
  chart: 'M4 4v16h16M9 16v-4M14 16V8M19 16v-6',
  check: 'M5 12.5l4.5 4.5L19 7.5',
  chevron: 'M9 5l7 7-7 7',
  clock: `${RING}M12 7v5l3 2`,
  close: 'M6 6l12 12M18 6L6 18',
  copy: 'M9 9h11v11H9zM5 15H4V4h11v1',
  download: 'M12 4v11M7 11l5 5 5-5M4 20h16',
  edit: 'M4 20l1-4L16 5l3 3L8 19zM14 7l3 3',
  gift: 'M3 8h18v4H3zM5 12v8h14v-8M12 8v12M12 8C5 8 8 0 12 8c4-8 7 0 0 0',
  globe: `${RING}M3 12h18M12 3c-5 5-5 13 0 18c5-5 5-13 0-18`,
  history: 'M4 9a8.5 8.5 0 1 1 0 6M4 4v5h5M12 8v4l3 2',
  home: 'M4 11l8-7 8 7v9h-5v-6H9v6H4z',
  info: `${RING}M12 11v5M12 8v.1`,
  key: 'M8 11a4.5 4.5 0 1 0 0 9a4.5 4.5 0 0 0 0-9M11.5 12.5L20 4M16 8l3 3',
  keyboard: 'M3 6h18v12H3zM7 10h.1M12 10h.1M17 10h.1M8 14h8',
  link: 'M10 14l4-4M11 7l1.5-1.5a4.2 4.2 0 0 1 6 6L17 13M13 17l-1.5 1.5a4.2 4.2 0 0 1-6-6L7 11',
  list: 'M9 6h11M9 12h11M9 18h11M4 6h.1M4 12h.1M4 18h.1',
  lock: 'M5 11h14v9H5zM8 11V8a4 4 0 0 1 8 0v3',
  minus: 'M5 12h14',
  more: 'M5 11.5v1h1v-1zM11.5 11.5v1h1v-1zM18 11.5v1h1v-1z',
  packet: 'M5 3h14v18H5zM5 8q2.5 2.5 5 3M19 8q-2.5 2.5-5 3M12 9a2 2 0 1 0 0 4a2 2 0 0 0 0-4',
  pause: 'M8 5v14M16 5v14',
  play: 'M7 5l12 7-12 7z',
  plus: 'M5 12h14M12 5v14',
  print: 'M7 8V3h10v5M7 17H4V8h16v9h-3M7 13h10v8H7z',
  qr: 'M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h3v3M20 14v.1M14 20h.1M20 18v2h-2',
  receive: 'M18 6L7 17M7 8v9h9',
  refresh: 'M20 9A8.5 8.5 0 1 0 20 15M20 4v5h-5',
  scan: 'M4 8V4h4M16 4h4v4M20 16v4h-4M8 20H4v-4M4 12h16',
  search: 'M11 4a7 7 0 1 0 0 14a7 7 0 0 0 0-14M16 16l5 5',
  send: 'M6 18L17 7M8 7h9v9',
  settings: 'M4 7h16M4 17h16M9 4v6M15 14v6',
  share: 'M12 15V3M8 7l4-4 4 4M7 11H5v10h14V11h-2',
  shop: 'M3 10l2-6h14l2 6zM5 10v10h14V10M10 20v-5h4v5',
  swap: 'M4 8h15M15 4l4 4-4 4M20 16H5M9 12l-4 4 4 4',
  tag: 'M3 4v8l9 9 9-9-8-8zM8 9h.1',
  trash: 'M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13',
  undo: 'M8 4L4 8l4 4M4 8h10a6 6 0 0 1 0 12H8',
  user: 'M12 4a4 4 0 1 0 0 8a4 4 0 0 0 0-8M4 21c1-8 15-8 16 0',
  users: 'M9 5a3.5 3.5 0 1 0 0 7a3.5 3.5 0 0 0 0-7M2 20c1-7 13-7 14 0M16 5c4 1 4 6 0 7M18 15q3 1 4 5',
  wallet: 'M4 7h16v13H4V5l13-1v3M16 13.5h.1',
};

export type IconName = keyof typeof PATHS;

export function Icon({ name }: { name: IconName }) {
  return (
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  );
}
