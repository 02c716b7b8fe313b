// Translates the schemas that the SDK uses from openapi.yaml into the TypeScript types of src/api/schemas.ts.
import { jsonSchema, type Operation, operations, resolve, type Schema, schemas } from './openapi.js';

/** The operations that have a method in the SDK. */
export const SDK_OPERATIONS = `
  createJob createJobs listJobs changeJobs getJob replaceJob patchJob deleteJob cancelJob pauseJob resumeJob triggerJob
  retryJob backfillJob listNext explainJob listExecutions listAllExecutions redeliverExecution listSigningKeys
  listQueues getQueue putQueue deleteQueue pauseQueue resumeQueue listCalendars getCalendar putCalendar deleteCalendar
  listSecrets getSecret putSecret deleteSecret getExecution cancelExecution getJobGraph listLeases
  listErrorGroups redeliverAllExecutions retryAllExecutions emptyQueue listSteps sendEvent sendJobEvent acknowledgeJob`
  .trim()
  .split(/\s+/);

const QUERIES = [
  'listJobs',
  'changeJobs',
  'listNext',
  'explainJob',
  'listExecutions',
  'listAllExecutions',
  'listErrorGroups',
  'redeliverAllExecutions',
  'retryAllExecutions',
  'emptyQueue',
  'listLeases',
  'getJobGraph',
];
const OTHER_SCHEMAS = [
  'Preview',
  'JobReceipt',
  'Envelope',
  'Notification',
  'PollRequest',
  'GrantedLeases',
  'LeaseReport',
  'LeaseReportResults',
  'ChildPage',
];
const LINE_LENGTH = 120;

export function renderSchemaTypes(): string {
  const used = new Set(OTHER_SCHEMAS);
  for (const { requestBody, responses } of SDK_OPERATIONS.map(operation)) {
    for (const body of [requestBody, ...Object.values(responses)]) {
      typeOf(jsonSchema(body) ?? {}, { used, isInput: false, indent: '' });
    }
  }
  const queries = QUERIES.map((id) => declaration(`${id[0]?.toUpperCase()}${id.slice(1)}Query`, queryOf(id), used));
  const declarations: string[] = [];
  // The set grows during the iteration, as declarations refer to further schemas.
  for (const name of used) {
    declarations.push(declaration(name, schemas[name] ?? missing(`the schema ${name}`), used));
  }
  const header = '// Generated from openapi.yaml. To update it, run: scripts/generate\n';
  return [header, ...declarations, ...queries].join('\n');
}

/** Returns a type for every schema, including those that the SDK doesn't use. */
export function renderAllSchemaTypes(): string {
  return Object.entries(schemas)
    .map(([name, schema]) => declaration(name, schema, new Set()))
    .join('\n');
}

function missing(what: string): never {
  throw new Error(`openapi.yaml lacks ${what}`);
}

function operation(id: string): Operation {
  return operations.find(({ operationId }) => operationId === id) ?? missing(`the operation ${id}`);
}

function queryOf(id: string): Schema {
  // The SDK follows the cursors of lists itself and returns only their items, and its reads are always linearizable.
  const omitted = ['consistency', id.startsWith('list') && 'cursor', id === 'listJobs' && 'count'];
  const parameters = (operation(id).parameters ?? [])
    .map(resolve)
    .filter((each) => each.in === 'query' && !omitted.includes(each.name));
  return {
    type: 'object',
    required: parameters.filter(({ required }) => required).map(({ name }) => name),
    properties: Object.fromEntries(
      parameters.map(({ name, schema, description }) => [name, { ...schema, description }]),
    ),
  };
}

interface Context {
  used: Set<string>;
  /** Requests accept more forms than responses contain. */
  isInput: boolean;
  indent: string;
}

function declaration(name: string, schema: Schema, used: Set<string>): string {
  const type = typeOf(schema, { used, isInput: /(Request|Query)$/.test(name), indent: '' });
  const code = schema.properties ? `export interface ${name} ${type}` : `export type ${name} = ${type};`;
  return `${comment(schema.description, '')}${code}\n`;
}

function typeOf(schema: Schema, context: Context): string {
  const alternative = schema['x-also-accepts'];
  const types = [...mainTypes(schema, context), ...(alternative ? mainTypes(alternative, context) : [])];
  return [...new Set(types)].join(' | ');
}

function mainTypes(schema: Schema, context: Context): string[] {
  const name = schema.$ref?.split('/').pop();
  if (name) {
    context.used.add(name);
    return context.isInput && name === 'NoticeRule' ? [name, 'string'] : [name];
  }
  const literals = (schema.enum ?? schema['x-extensible-enum'])?.map((value) => `'${value}'`);
  if (literals) {
    // `string & {}` allows the values of later releases without hiding the known ones from completion.
    return schema.enum ? literals : [...literals, '(string & {})'];
  }
  return [schema.type ?? 'unknown'].flat().flatMap((type) => {
    switch (type) {
      case 'integer':
        return 'number';
      case 'string':
        return context.isInput && schema.format === 'date-time' ? ['string', 'Date'] : 'string';
      case 'array':
        return `${typeOf(schema.items ?? {}, context).replace(/^.* \| .*$/s, '($&)')}[]`;
      case 'object':
        return objectType(schema, context);
      default:
        return type;
    }
  });
}

function objectType({ properties, required = [], additionalProperties }: Schema, context: Context): string {
  if (!properties) {
    return `Record<string, ${typeOf(typeof additionalProperties === 'object' ? additionalProperties : {}, context)}>`;
  }
  const indent = `${context.indent}  `;
  const fields = Object.entries(properties).map(([name, field]) => {
    const optional = required.includes(name) ? '' : '?';
    return `${comment(field.description, indent)}${indent}${name}${optional}: ${typeOf(field, { ...context, indent })};\n`;
  });
  return `{\n${fields.join('')}${context.indent}}`;
}

function comment(description: string | undefined, indent: string): string {
  const text = description?.trim().replace(/\s+/g, ' ').replaceAll('*/', '*\\/');
  if (!text) {
    return '';
  }
  if (indent.length + text.length + 7 <= LINE_LENGTH) {
    return `${indent}/** ${text} */\n`;
  }
  const lines = text.match(new RegExp(`\\S.{0,${LINE_LENGTH - indent.length - 4}}(?= |$)`, 'g')) ?? [];
  return `${indent}/**\n${lines.map((line) => `${indent} * ${line}\n`).join('')}${indent} */\n`;
}
