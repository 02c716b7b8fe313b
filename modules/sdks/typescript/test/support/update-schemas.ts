import { writeFileSync } from 'node:fs';
import { PACKAGE } from './openapi.js';
import { renderSchemaTypes } from './schema-types.js';

writeFileSync(`${PACKAGE}src/api/schemas.ts`, renderSchemaTypes());
