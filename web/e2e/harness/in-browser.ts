// These functions run in the browser, so they cannot refer to anything outside themselves.

/** Makes the browser like Chrome before version 137 on a desktop, or like the one inside WeChat. */
export function removeModernFeatures(): void {
  Reflect.deleteProperty(window, 'BarcodeDetector');
  Reflect.deleteProperty(Navigator.prototype, 'locks');
  Reflect.deleteProperty(Navigator.prototype, 'clipboard');
  if (typeof SubtleCrypto === 'undefined') return;
  const methods = SubtleCrypto.prototype as unknown as Record<string, (...parameters: unknown[]) => unknown>;
  const isEd25519 = (value: unknown): boolean =>
    value === 'Ed25519' || (value as { name?: string })?.name === 'Ed25519';
  for (const name of ['importKey', 'generateKey', 'sign', 'verify']) {
    const original = methods[name];
    methods[name] = function (this: SubtleCrypto, ...parameters) {
      if (parameters.some(isEd25519)) return Promise.reject(new DOMException('Unrecognized name', 'NotSupportedError'));
      return original?.apply(this, parameters);
    };
  }
}

export interface CameraWindow {
  /** The modules of the QR code in front of the camera. */
  cameraPicture?: boolean[][];
}

/** Replaces the camera with a video of `cameraPicture`, slightly turned. */
export function installCamera(): void {
  if (typeof MediaDevices === 'undefined') return;
  MediaDevices.prototype.getUserMedia = () => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 640, height: 480 });
    const context = canvas.getContext('2d', { willReadFrequently: true }) as CanvasRenderingContext2D;
    const stream = canvas.captureStream();
    const draw = (): void => {
      const rows = (window as CameraWindow).cameraPicture ?? [];
      const size = Math.floor(400 / Math.max(rows.length, 1));
      context.resetTransform();
      context.fillStyle = '#e8e8e8';
      context.fillRect(0, 0, canvas.width, canvas.height);
      context.translate(140, 25);
      context.rotate(0.06);
      context.fillStyle = '#181818';
      context.beginPath();
      rows.forEach((row, y) => row.forEach((isDark, x) => isDark && context.rect(x * size, y * size, size, size)));
      context.fill();
      if (stream.active) setTimeout(draw, 150);
    };
    draw();
    return Promise.resolve(stream);
  };
}

/** Makes a request fail after the node has answered it, if the test's `isAnswerLost` says so. */
export function installAnswerLoss(): void {
  const send = window.fetch.bind(window);
  window.fetch = async (input, init) => {
    const { isAnswerLost } = window as unknown as { isAnswerLost: (url: string) => Promise<boolean> };
    const response = await send(input, init);
    if (await isAnswerLost(response.url)) throw new TypeError('Failed to fetch');
    return response;
  };
}

export function reportPolicyViolations(): void {
  addEventListener('securitypolicyviolation', (event) =>
    console.error(`Content Security Policy: ${event.violatedDirective} blocked ${event.blockedURI}`),
  );
}

/** How many pixels the page, or a dialog, can be scrolled sideways. */
export function horizontalOverflow(width: number): number {
  const dialogs = [...document.querySelectorAll('dialog[open]')].map(
    (dialog) => dialog.scrollWidth - dialog.clientWidth,
  );
  return Math.max(0, document.documentElement.scrollWidth - width, ...dialogs);
}

export function reportPointerUse(): void {
  addEventListener('pointerdown', () => console.error('a pointer was used on a device that has only a keyboard'), true);
}

/** Focuses a control if it is in the tab order. Otherwise returns the control and the reason. */
export function focusAsTabWould(control: HTMLElement | SVGElement): string | undefined {
  const because = (reason: string): string => `${control.outerHTML.slice(0, 200)}: ${reason}`;
  if (control.tabIndex < 0) return because('it is not in the tab order');
  if (control.matches(':disabled, [aria-disabled=true]')) return because('it is disabled');
  control.focus();
  return document.activeElement === control ? undefined : because('it is hidden, inert or behind a dialog');
}

/** The text of open dialogs comes first. */
export function visibleText(): string {
  const dialogs = [...document.querySelectorAll<HTMLElement>('dialog[open]')];
  return [...dialogs.map(({ innerText }) => `[dialog: ${innerText}]`), document.body.innerText].join('\n');
}

/** Tells screens apart by their page, route and headings. Numbers and ids do not count. */
export function screenIdentity(): string {
  const root = document.querySelector('dialog[open]') ?? document;
  const headings = [...root.querySelectorAll('h1, h2')].map(({ textContent }) => textContent);
  const [section = ''] = /^#\/[a-z-]+/.exec(location.hash) ?? [];
  const place = [location.pathname.split('/').pop(), section, root === document ? '' : 'dialog'];
  return [...place, ...headings].join(' ').replace(/\S*\d\S*/g, '');
}
