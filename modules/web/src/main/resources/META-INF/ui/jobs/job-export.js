// Writes a job as a shell command or a file. The job is passed in a quoted here-document, so the shell interprets
// none of its text, and no line of indented JSON or of a YAML mapping can equal the delimiter.
import { html, useMemo, useState } from '../standalone.module.js';
import { CodeBlock, Tabs } from '../components/controls.js';
import { Panel } from '../components/page.js';
import { indent, objectText } from '../lib/json-text.js';
import { jobPath, serverUrl } from '../lib/links.js';
import { currentNamespace, DEFAULT, inCurrentNamespace } from '../lib/namespace.js';
import { escapeInvisible, yamlText } from '../lib/yaml-text.js';

/** @type {[string, string][]} */
const FORMATS = [['curl', 'curl'], ['cli', 'CLI'], ['yaml', 'YAML'], ['json', 'JSON']];

/** @type {(word: string) => string} */
const shellWord = word => /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll('\'', '\'\\\'\'')}'`;

/** @type {(command: string) => string} a CLI command for this server and the selected namespace */
export function cliCommand(command) {
  const namespace = currentNamespace() === DEFAULT ? '' : ` --namespace ${shellWord(currentNamespace())}`;
  return `scheduled-db ${command} --server ${shellWord(serverUrl())}${namespace}`;
}

/**
 * @param {string} format one of FORMATS
 * @param {string} json the job
 * @param {{id?: string, needsKey?: boolean}} options with `id`, the commands replace that job instead of creating one
 */
export function exportJob(format, json, { id, needsKey }) {
  if (format === 'yaml') {
    return yamlText(json);
  }
  if (format === 'cli') {
    return `${cliCommand(id ? 'apply' : 'jobs create')} -f - <<'EOF'\n${yamlText(json)}\nEOF`;
  }
  const body = escapeInvisible(indent(json));
  return format === 'json' ? body : [
    `curl -X ${id ? 'PUT' : 'POST'} ${shellWord(serverUrl() + inCurrentNamespace(id ? jobPath(id) : '/jobs'))}`,
    needsKey && '-H "Authorization: Bearer $SCHEDULED_DB_KEY"',
    `-H 'Content-Type: application/json' --data-binary @- <<'EOF'\n${body}\nEOF`,
  ].filter(Boolean).join(' \\\n  ');
}

/** @param {{job: Fields, id?: string, user: User}} props */
export function ExportPanel({ job, id, user }) {
  const [format, setFormat] = useState('curl');
  const json = objectText(job);
  const text = useMemo(() => exportJob(format, json, { id, needsKey: user.auth !== 'off' }), [format, json, id]);
  return html`
    <${Panel} title="Copy as"
      actions=${html`<${Tabs} label="Format" value=${format} options=${FORMATS} onChange=${setFormat} />`}>
      <${CodeBlock} text=${text} label="the job" />
      ${json.includes('********') && html`
        <p class="muted">
          Your key can't read the values that are shown as ********. Replace them before you use this.
        </p>`}
    <//>`;
}
