import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';

/** The package's directory. This file runs from `target/build/test/support`. */
export const PACKAGE = fileURLToPath(new URL('../../../../', import.meta.url));

export interface Schema {
  $ref?: string;
  type?: string | string[];
  format?: string;
  description?: string;
  enum?: unknown[];
  items?: Schema;
  required?: string[];
  properties?: Record<string, Schema>;
  additionalProperties?: boolean | Schema;
  'x-extensible-enum'?: string[];
  'x-also-accepts'?: Schema;
  'x-dry-run'?: string;
  'x-minimal'?: string;
}

export interface Parameter {
  $ref?: string;
  name: string;
  in: string;
  required?: boolean;
  description?: string;
  schema: Schema;
}

export interface Body {
  $ref?: string;
  content?: Record<string, { schema: Schema; 'x-dry-run'?: string; 'x-minimal'?: string }>;
}

export interface Operation {
  operationId: string;
  parameters?: Parameter[];
  requestBody?: Body;
  responses: Record<string, Body>;
  callbacks?: Record<string, Record<string, Record<string, Operation>>>;
}

const file: { paths: Record<string, Record<string, Operation>>; components: { schemas: Record<string, Schema> } } =
  parse(readFileSync(`${PACKAGE}../../web/src/main/resources/META-INF/openapi.yaml`, 'utf8'));

export const schemas = file.components.schemas;

export const operations = Object.entries(file.paths).flatMap(([path, item]) =>
  Object.entries(item)
    .filter(([method]) => method !== 'parameters')
    .map(([method, operation]) => ({ ...operation, path, method: method.toUpperCase() })),
);

export function resolve<T extends { $ref?: string }>(node: T): T {
  const keys = node.$ref?.split('/').slice(1);
  return keys ? (keys.reduce<unknown>((parent, key) => (parent as Record<string, unknown>)[key], file) as T) : node;
}

export function jsonSchema(body: Body | undefined): Schema | undefined {
  return Object.entries((body && resolve(body).content) ?? {}).find(([type]) => type.includes('json'))?.[1].schema;
}

/** Returns how `value` differs from `schema`. Unlike in JSON Schema, a field that isn't described is a difference. */
export function differences(value: unknown, reference: Schema, at = ''): string[] {
  const schema = resolve(reference);
  const type = Array.isArray(value) ? 'array' : value === null ? 'null' : typeof value;
  const allowed = [schema.type ?? type].flat();
  if (!allowed.includes(type) && !(allowed.includes('integer') && Number.isInteger(value))) {
    return [`${at} is ${type}, not ${schema.type}`];
  }
  const values = schema.enum ?? schema['x-extensible-enum'];
  if (values && !values.includes(value)) {
    return [`${at} has the undocumented value ${value}`];
  }
  if (Array.isArray(value)) {
    return value.flatMap((item, index) => differences(item, schema.items ?? {}, `${at}/${index}`));
  }
  if (type !== 'object' || !schema.properties) {
    return [];
  }
  const fields = value as Record<string, unknown>;
  return [
    ...(schema.required ?? []).filter((name) => !(name in fields)).map((name) => `${at}/${name} is missing`),
    ...Object.entries(fields).flatMap(([name, field]) => {
      const described = schema.properties?.[name];
      return described ? differences(field, described, `${at}/${name}`) : [`${at}/${name} is undocumented`];
    }),
  ];
}
