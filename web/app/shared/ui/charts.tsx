// Small charts. The drawing stretches to its box, the labels are HTML, and screen readers get a table.
import type { ComponentChildren } from 'preact';
import { locale } from '../i18n.ts';
import '../styles/charts.css';

export interface ChartProps {
  title: string;
  labels: readonly string[];
  series: readonly { name: string; values: readonly number[] }[];
  format?: (value: number) => string;
}

const SIZE = 100;
const COLOURS = 4;
const plainNumber = (value: number): string => value.toLocaleString(locale());

/** A round top for the axis whose half is round as well. */
function axisTop({ series }: ChartProps): number {
  const values = series.flatMap(({ values }) => values);
  const most = Math.max(values.every(Number.isInteger) ? 2 : 0.01, ...values);
  const magnitude = 10 ** Math.floor(Math.log10(most));
  return magnitude * ([1, 2, 4, 6, 8].find((step) => step * magnitude >= most) ?? 10);
}

function Frame({ chart, top, children }: { chart: ChartProps; top: number; children: ComponentChildren }) {
  const { title, labels, series, format = plainNumber } = chart;
  const last = labels.length - 1;
  const marked = [...new Set(last % 2 === 0 ? [0, last / 2, last] : [0, last])];
  return (
    <figure class="chart">
      <figcaption>{title}</figcaption>
      <div class="chart-plot" aria-hidden="true">
        <div class="chart-y">
          {[top, top / 2, 0].map((value) => (
            <span key={value}>{format(value)}</span>
          ))}
        </div>
        <svg viewBox={`0 0 ${SIZE} ${SIZE}`} preserveAspectRatio="none">
          <path class="chart-grid" d={`M0 0H${SIZE}M0 ${SIZE / 2}H${SIZE}M0 ${SIZE}H${SIZE}`} />
          {children}
        </svg>
        <div class="chart-x">
          {marked.map((index) => (
            <span key={index}>{labels[index]}</span>
          ))}
        </div>
      </div>
      {series.length > 1 && (
        <div class="chart-legend" aria-hidden="true">
          {series.map(({ name }, index) => (
            <span key={name} class={`series-${index % COLOURS}`}>
              {name}
            </span>
          ))}
        </div>
      )}
      <div class="visually-hidden">
        <table>
          <thead>
            <tr>
              <td />
              {series.map(({ name }) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {labels.map((label, row) => (
              <tr key={row}>
                <th scope="row">{label}</th>
                {series.map(({ name, values }) => (
                  <td key={name}>{format(values[row] ?? 0)}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </figure>
  );
}

export function BarChart(chart: ChartProps) {
  const { labels, series, format = plainNumber } = chart;
  const [top, slot] = [axisTop(chart), SIZE / labels.length];
  const width = Math.min((slot * 0.75) / series.length, 10);
  const margin = (slot - width * series.length) / 2;
  const bars = series.map(({ name, values }, index) => (
    <g key={name} class={`series-${index % COLOURS}`}>
      {values.map((value, place) => {
        const height = (Math.max(0, value) / top) * SIZE;
        return (
          <rect
            key={place}
            x={place * slot + margin + index * width}
            y={SIZE - height}
            width={width * 0.9}
            height={height}
          >
            <title>{`${labels[place] ?? ''} · ${name}: ${format(value)}`}</title>
          </rect>
        );
      })}
    </g>
  ));
  return (
    <Frame chart={chart} top={top}>
      {bars}
    </Frame>
  );
}

export function LineChart(chart: ChartProps) {
  const top = axisTop(chart);
  const lines = chart.series.map(({ name, values }, index) => {
    // A single value becomes a level line.
    const drawn = values.length === 1 ? [...values, ...values] : values;
    const points = drawn.map((value, place) => `${(place * SIZE) / (drawn.length - 1)},${SIZE - (value / top) * SIZE}`);
    return (
      <g key={name} class={`series-${index % COLOURS}`}>
        <polygon points={`0,${SIZE} ${points.join(' ')} ${SIZE},${SIZE}`} />
        <polyline points={points.join(' ')} />
      </g>
    );
  });
  return (
    <Frame chart={chart} top={top}>
      {lines}
    </Frame>
  );
}

/** A bar that shows a share. `label` is its name for screen readers. */
export function Meter({ label, value, max }: { label: string; value: number; max: number }) {
  const percent = max > 0 ? Math.min(100, Math.max(0, (100 * value) / max)) : 0;
  return (
    <div
      class="meter"
      role="meter"
      aria-label={label}
      aria-valuemin={0}
      aria-valuemax={100}
      aria-valuenow={Math.round(percent)}
    >
      <div style={{ width: `${percent}%` }} />
    </div>
  );
}
