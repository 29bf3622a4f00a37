import { useEffect, useRef, useState } from 'preact/hooks';
import { defineMessages } from '../i18n.ts';
import { Notice } from './feedback.tsx';

const t = defineMessages(
  {
    camera: 'Camera picture',
    aim: 'Point the camera at the QR code',
    denied: "This page may not use the camera. Allow it in the browser's settings, or enter the code.",
    missing: 'The camera cannot be used here. Enter the code instead.',
  },
  {
    camera: '摄像头画面',
    aim: '将二维码放入框内，即可自动扫描',
    denied: '未获得相机权限。请在浏览器设置中开启，或手动输入。',
    missing: '无法使用相机，请手动输入。',
  },
);

interface Detector {
  detect(source: HTMLVideoElement): Promise<{ rawValue: string }[]>;
}

declare const BarcodeDetector: (new (options: { formats: string[] }) => Detector) & {
  getSupportedFormats(): Promise<string[]>;
};

type Reader = (video: HTMLVideoElement) => Promise<string | undefined>;

const FRAME_INTERVAL = 150;
const FRAME_SIDE_MAX = 960;
/** A code is reported again only after it was out of view for this long. */
const REPEAT_AFTER = 3000;

async function libraryReader(): Promise<Reader> {
  const { default: decodeQR } = await import('qr/decode.js');
  const canvas = document.createElement('canvas');
  const context = canvas.getContext('2d', { willReadFrequently: true });
  return (video) => {
    const scale = Math.min(1, FRAME_SIDE_MAX / Math.max(video.videoWidth, video.videoHeight));
    canvas.width = video.videoWidth * scale;
    canvas.height = video.videoHeight * scale;
    context?.drawImage(video, 0, 0, canvas.width, canvas.height);
    try {
      return Promise.resolve(context ? decodeQR(context.getImageData(0, 0, canvas.width, canvas.height)) : undefined);
    } catch {
      // The frame has no code.
      return Promise.resolve(undefined);
    }
  };
}

async function newReader(): Promise<Reader> {
  const formats =
    typeof BarcodeDetector === 'undefined' ? [] : await BarcodeDetector.getSupportedFormats().catch(() => ['']);
  if (!formats.includes('qr_code')) return libraryReader();
  const detector = new BarcodeDetector({ formats: ['qr_code'] });
  let fallback: Reader | undefined;
  return async (video) => {
    if (fallback) return fallback(video);
    try {
      return (await detector.detect(video))[0]?.rawValue;
    } catch {
      // Android phones without Google's services have the class, but it fails.
      fallback = await libraryReader();
      return undefined;
    }
  };
}

async function scan(video: HTMLVideoElement, signal: AbortSignal, report: (text: string) => void): Promise<void> {
  const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment', width: 1280 } });
  try {
    video.srcObject = stream;
    const [read] = await Promise.all([newReader(), video.play()]);
    let last = { text: '', at: 0 };
    while (!signal.aborted) {
      const text = video.videoWidth > 0 ? await read(video) : undefined;
      if (text && !signal.aborted) {
        if (text !== last.text || performance.now() - last.at > REPEAT_AFTER) report(text);
        last = { text, at: performance.now() };
      }
      await new Promise((resolve) => setTimeout(resolve, FRAME_INTERVAL));
    }
  } finally {
    for (const track of stream.getTracks()) track.stop();
  }
}

export function Scanner({ onScan }: { onScan: (text: string) => void }) {
  const video = useRef<HTMLVideoElement>(null);
  const latest = useRef(onScan);
  latest.current = onScan;
  const [fault, setFault] = useState<'denied' | 'missing'>();
  useEffect(() => {
    const running = new AbortController();
    if (video.current) {
      scan(video.current, running.signal, (text) => latest.current(text)).catch((error: unknown) =>
        setFault(error instanceof DOMException && error.name === 'NotAllowedError' ? 'denied' : 'missing'),
      );
    }
    return () => running.abort();
  }, []);
  if (fault) return <Notice tone="warning">{t[fault]}</Notice>;
  return (
    <div class="scanner">
      <video ref={video} muted playsInline aria-label={t.camera} />
      <p>{t.aim}</p>
    </div>
  );
}
