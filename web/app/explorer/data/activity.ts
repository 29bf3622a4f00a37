// The figures behind the overview's charts.
import type { Api } from '@syndic/sdk';

const STEPS_SECONDS = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 21_600, 86_400];
const BUCKETS_MAX = 30;

export interface Activity {
  /** The length of a bucket, in milliseconds. */
  step: number;
  buckets: { start: number; applied: number; refused: number }[];
}

/** Counts the transactions of `blocks` (newest first) in equal periods, oldest first. */
export function activityOf(blocks: Api['Block'][]): Activity {
  const newest = Number(blocks[0]?.time ?? 0);
  const oldest = Number(blocks[blocks.length - 1]?.time ?? 0);
  const least = (newest - oldest) / (BUCKETS_MAX - 1);
  const step = STEPS_SECONDS.map((seconds) => seconds * 1000).find((each) => each >= least) ?? Math.ceil(least);
  const first = Math.floor(oldest / step);
  const buckets = Array.from({ length: Math.floor(newest / step) - first + 1 }, (_, index) => ({
    start: (first + index) * step,
    applied: 0,
    refused: 0,
  }));
  for (const block of blocks) {
    const bucket = buckets[Math.floor(Number(block.time) / step) - first];
    if (bucket === undefined) continue;
    bucket.applied += block.applied;
    bucket.refused += block.transactions - block.applied;
  }
  return { step, buckets };
}

/** The seconds between each of `blocks` (newest first) and its parent, oldest first. */
export function intervalsOf(blocks: Api['Block'][]): { height: string; seconds: number }[] {
  const intervals = blocks.flatMap(({ height, time }, index) => {
    const parent = blocks[index + 1];
    return parent === undefined ? [] : [{ height, seconds: (Number(time) - Number(parent.time)) / 1000 }];
  });
  return intervals.reverse();
}
