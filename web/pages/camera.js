// Reads QR codes by the camera where the browser has a reader of its own (Shape Detection API, WICG).

/** Whether this browser can. */
export async function canScan() {
  if (!globalThis.BarcodeDetector || !navigator.mediaDevices?.getUserMedia) return false;
  return (await BarcodeDetector.getSupportedFormats()).includes('qr_code');
}

/** Shows what the camera sees until it sees a code that is wanted, which this gives, or until `signal` is aborted. */
export async function scan(video, isWanted, signal) {
  const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment' } });
  try {
    video.srcObject = stream;
    await video.play();
    const detector = new BarcodeDetector({ formats: ['qr_code'] });
    while (!signal.aborted) {
      const seen = (await detector.detect(video)).map((code) => code.rawValue).find(isWanted);
      if (seen) return seen;
      await new Promise(requestAnimationFrame);
    }
    return null;
  } finally {
    stream.getTracks().forEach((track) => track.stop());
    video.srcObject = null;
  }
}
