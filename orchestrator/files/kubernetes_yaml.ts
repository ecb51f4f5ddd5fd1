import { Document, isScalar, visit } from 'yaml';
import { isEscapedInOutput } from '../../basics/printable.ts';

/** Objects as a file for kubectl, which reads YAML 1.1. A list of words, such as that of 500 pods, is one line. */
export function yamlOf(objects: readonly object[]): string {
  const documents = objects.map((object) => new Document(object, { version: '1.1', aliasDuplicateObjects: false }));
  for (const document of documents)
    visit(document, {
      Scalar: (_, scalar) => {
        if (isEscapedInOutput(String(scalar.value))) scalar.type = 'QUOTE_DOUBLE';
      },
      Seq: (_, list) => {
        list.flow = list.items.every(isScalar);
      },
    });
  return documents.map((document) => document.toString({ lineWidth: 0, flowCollectionPadding: false })).join('---\n');
}
