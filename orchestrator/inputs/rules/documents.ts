/** Finds the YAML documents of a rule file that hold rules, and warns about the others. */
import { type Document, isMap, isNode, isSeq, type YAMLMap } from 'yaml';
import { isEmpty } from './yaml_fields.ts';

/** A YAML node that should be a mapping with the field `groups`. */
export interface RuleContent {
  readonly node: unknown;
  /** Whether it is the `spec` of a PrometheusRule. */
  readonly isResource: boolean;
}

interface DocumentWarning {
  readonly offset: number;
  readonly message: string;
}

export interface RuleDocuments {
  readonly contents: readonly RuleContent[];
  /** Whether the file begins with a Kubernetes resource. */
  readonly areResources: boolean;
  readonly warnings: readonly DocumentWarning[];
}

/** Matches a rule anywhere in a resource, such as in the text of a ConfigMap. */
const RULE_FIELD = /\b(?:alert|record)"?: /;

/**
 * Collects the rules of all documents. Prometheus reads only the first, but no rule may go unjudged or be missing from
 * an export.
 */
export function ruleDocuments(documents: readonly Document.Parsed[], text: string): RuleDocuments {
  const filled = documents.filter(({ contents }) => isNode(contents) && !isEmpty(contents));
  const areResources = isResource(filled[0]?.contents);
  const contents: RuleContent[] = [];
  const warnings: DocumentWarning[] = [];
  for (const document of filled.filter(({ errors }) => errors.length === 0)) {
    const node = document.contents;
    const [offset] = document.range;
    if (isResource(node)) {
      for (const resource of resourcesIn(node)) {
        const kind = resource.get('kind');
        const [from = 0, to] = resource.range ?? [];
        if (kind === 'PrometheusRule') contents.push({ node: resource.get('spec'), isResource: true });
        else if (RULE_FIELD.test(text.slice(from, to)))
          warnings.push({
            offset: from,
            message: `the rules of this ${kind} are left out: only PrometheusRules are read`,
          });
      }
    } else if (document === filled[0] || (isMap(node) && node.has('groups'))) {
      contents.push({ node, isResource: false });
      if (document !== documents[0]) warnings.push({ offset, message: LATER_DOCUMENT });
    } else warnings.push({ offset, message: 'this document is left out: it has no `groups`' });
  }
  return { contents, areResources, warnings };
}

export const LATER_DOCUMENT =
  'Prometheus reads only the first document of a file. Gameday also reads this one: for production, merge them with `gameday rules export`';

function isResource(node: unknown): node is YAMLMap {
  return isMap(node) && node.has('kind');
}

/** Returns the resource itself, or the items of a list of resources. */
function resourcesIn(resource: YAMLMap): YAMLMap[] {
  const items = resource.get('items');
  return isSeq(items) ? items.items.filter(isMap).flatMap(resourcesIn) : [resource];
}

const HAS_GROUPS = /^[\s{]*"?groups"?:/m;
const HAS_RULE = /(^[\s-]*|[{,]\s*)"?(alert|record)"?:/m;
/**
 * Matches rules that Prometheus cannot read: Helm's templates, rules inside a ConfigMap, and those of Grafana and Loki.
 */
const OTHER_RULES =
  /\{\{[^}]*(\s\$?\.(Values|Release|Chart)\b|\binclude ")|^kind:\s*ConfigMap|^apiVersion:\s*1\s*$|\}\s*\|[=~]\s*["`]/m;

export function hasRules(text: string): boolean {
  return HAS_GROUPS.test(text) && HAS_RULE.test(text);
}

/** Whether the text looks like rules that Prometheus can read. */
export function isRuleText(text: string): boolean {
  return hasRules(text) && !OTHER_RULES.test(text);
}
