/** The building blocks that the JSON documents share. */
import { z } from 'zod';
import { EXIT } from '../../../orchestrator/model/exit_code.ts';

export const text = z.string();
export const number = z.number();
export const flag = z.boolean();
export const texts = z.array(text);
export const numbers = z.array(number);
export const labels = z.record(text, text);
export const list = <Shape extends z.ZodRawShape>(shape: Shape) => z.array(z.object(shape));
export const optional = <Shape extends z.ZodRawShape>(shape: Shape) => z.object(shape).partial().shape;
/** An object whose fields the schema does not list. */
export const unlisted = (description: string) => z.record(text, z.unknown()).describe(description);

export const time = number.meta({ id: 'time', description: 'Milliseconds since 1970, UTC.' });
export const exitCode = z.literal(Object.values(EXIT)).meta({ id: 'exitCode' });
export const result = z.enum(['pass', 'fail', 'inconclusive']).meta({ id: 'result' });
