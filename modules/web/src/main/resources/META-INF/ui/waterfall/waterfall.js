// The waterfall of an execution: its attempts, steps, waits and children on one time axis.
import { html, useState } from '../standalone.module.js';
import { share } from '../charts/axes.js';
import { CodeBlock } from '../components/controls.js';
import { briefError, facts } from '../components/data.js';
import { icon } from '../components/icons.js';
import { Panel } from '../components/page.js';
import { ChildCounts } from '../executions/steps.js';
import { count, dateTime, elapsed, timeOfDay } from '../lib/format.js';
import { indent } from '../lib/json-text.js';
import { isWebUrl } from '../lib/links.js';
import { spansOf } from './spans.js';
import { timeScale } from './time-scale.js';

/** @import { History, Span } from './spans.js' */

/** A long waterfall shows this many rows at its start, at its end, of its attempts, and of failed or open ones. */
const KEPT_ROWS = 10;
const MIN_FOLDED_ROWS = 5;

/** @type {(spans: Span[], unfolded: string[]) => Span[][]} the spans of each row; several are a folded row */
function fold(spans, unfolded) {
  const notable = spans.slice(0, -KEPT_ROWS).filter(span => span.color === 'bad' || span.isOpen).slice(-KEPT_ROWS);
  const attempts = spans.filter(span => span.passes).slice(-KEPT_ROWS);
  const kept = new Set([...spans.slice(0, KEPT_ROWS), ...attempts, ...notable, ...spans.slice(-KEPT_ROWS)]);
  /** @type {Span[][]} */
  const runs = [[]];
  spans.forEach(span => kept.has(span) ? runs.push([span], []) : runs.at(-1)?.push(span));
  return runs.flatMap(run =>
    run.length < MIN_FOLDED_ROWS || unfolded.includes(run[0].key) ? run.map(span => [span]) : [run]);
}

/** @type {(spans: Span[]) => Span} it has the key of its first span, which gets the focus when it is unfolded */
const foldedSpan = spans => ({
  key: spans[0].key, depth: spans[0].depth, icon: 'more', color: 'calm', name: `Show ${count(spans.length)} more`,
  isWork: spans.every(span => span.isWork),
  passes: spans.every(span => span.isWork) ? [] : spans.flatMap(span => span.passes ?? (span.isWork ? [span] : [])),
  start: Math.min(...spans.map(span => span.start)), end: Math.max(...spans.map(span => span.end)),
});

/** @type {(span: Span) => View} */
function stepDetails({ name, start, step }) {
  const json = step?.resultJson ?? 'null';
  return facts([
    ['Name', html`<bdi>${name}</bdi>`],
    ['Started', dateTime(start, undefined, true)],
    ['Ended', step?.ended_at && dateTime(step.ended_at, undefined, true)],
    ['Result', json !== 'null' && html`
      <${CodeBlock} text=${indent(json)} exact=${json} label="the result of ${name}" />`],
  ]);
}

/**
 * @param {object} props
 * @param {Span} props.span
 * @param {(time: number) => number} props.place
 * @param {string} props.parent the execution's ID
 * @param {object} [props.button] the attributes that make the name a button
 */
function Row({ span, place, parent, button }) {
  const [isExpanded, setExpanded] = useState(false);
  const { name, note, state, message, step, href, traceUrl, start, end } = span;
  const control = step ? { 'aria-expanded': String(isExpanded), onClick: () => setExpanded(!isExpanded) } : button;
  /** @type {(part: {start: number, end: number}, classes: string) => View} */
  const bar = (part, classes) => html`
    <i class=${classes} style=${{ left: share(place(part.start)), right: share(1 - place(part.end)) }} />`;
  // A caught failure is stored only when the next step or wait begins, so its duration is unknown.
  return html`
    <li class="span ${span.color} depth-${span.depth}">
      <div class="label">
        ${icon(span.icon)}
        <${href ? 'a' : control ? 'button' : 'span'} class="name" href=${href} title=${name} ...${control}>
          <bdi>${name}</bdi>
        <//>
        ${state && html`<span class="unseen">${state}</span>`}
        <bdi class="remark">${note}</bdi>
        ${isWebUrl(traceUrl) && html`
          <a class="trace" href=${traceUrl} target="_blank" rel="noreferrer"
            aria-label="Trace of ${name.toLowerCase()}">
            Trace ${icon('external')}
          </a>`}
      </div>
      <span class="length">${step?.kind !== 'failure' && elapsed(end - start)}</span>
      <div class="track" title="${timeOfDay(start)} to ${span.isOpen ? 'now' : timeOfDay(end)}">
        ${bar(span, `${span.isWork ? 'work' : ''} ${span.isOpen ? 'open' : ''}`)}
        ${span.passes?.map(pass => bar(pass, 'work'))}
      </div>
      ${message && html`<div class="below message">${briefError(message)}</div>`}
      ${step?.total ? html`<div class="below"><${ChildCounts} step=${step} parent=${parent} /></div>` : null}
      ${isExpanded && html`<div class="below details">${stepDetails(span)}</div>`}
    </li>`;
}

/** @param {{history: History, selected: number, onSelect: (attemptIndex: number) => void}} props */
export function Waterfall({ history, selected, onSelect }) {
  const [unfolded, setUnfolded] = useState(/** @type {string[]} */ ([]));
  const spans = spansOf(history, Date.now());
  const passes = spans.flatMap(span => span.passes ?? []).map(pass => ({ ...pass, isWork: true }));
  const { place, ticks, gaps } = timeScale([...spans, ...passes]);
  /** @param {Span[]} run */
  const row = run => {
    const [{ key, attemptIndex: index }] = run;
    const button = run.length > 1
      ? { onClick: () => setUnfolded([...unfolded, key]) }
      : index !== undefined && { 'aria-pressed': String(index === selected), onClick: () => onSelect(index) };
    return html`
      <${Row} key=${key} span=${run.length > 1 ? foldedSpan(run) : run[0]} place=${place} button=${button}
        parent=${history.execution.execution_id} />`;
  };
  return spans.length > 0 && html`
    <${Panel} title="Timeline" flush
      actions=${gaps.length > 0 && html`<small><span class="gap"></span> Long waits are compressed</small>`}>
      <div class="waterfall">
        <div class="ruler" aria-hidden="true">
          ${gaps.map(gap => html`<div class="gap" style=${{ left: share(gap.left), width: share(gap.width) }} />`)}
          ${ticks.map(({ at, label }) => html`
            <div class="tick" style=${{ left: share(at) }}><span>${label}</span></div>`)}
        </div>
        <ol>${fold(spans, unfolded).map(row)}</ol>
      </div>
    <//>`;
}
