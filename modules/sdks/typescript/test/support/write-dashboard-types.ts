// Writes the API types against which the dashboard's JavaScript is checked.
import { mkdirSync, writeFileSync } from 'node:fs';
import { PACKAGE } from './openapi.js';
import { renderAllSchemaTypes } from './schema-types.js';

mkdirSync(`${PACKAGE}../../web/target`, { recursive: true });
writeFileSync(`${PACKAGE}../../web/target/api-types.d.ts`, renderAllSchemaTypes());
