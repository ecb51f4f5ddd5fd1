import { expect, test } from '@jest/globals';
import { parseExpression, parseSelector } from '../../inputs/rules/expression.ts';
import { errorSelector, selectsErrors, withSelectors } from './outcomes.ts';

function isAccepted(matchers: string, ...values: string[]): boolean {
  const found = errorSelector(parseSelector(`requests{${matchers}}`));
  return found !== null && selectsErrors(found.matcher, values) !== 'no';
}

test.each([
  ['code=~"5.."', '200', '404'],
  ['job="shop", http_status_code="503"', '204'],
  ['status!~"2..|3.."', '200'],
  ['status="5xx"', '2xx'],
  ['grpc_code=~"Unknown|Internal"', 'OK'],
  ['grpc_status="UNAVAILABLE"', 'OK'],
  ['rpc_grpc_status_code!="0"', '0'],
  ['rcode="SERVFAIL"', 'NOERROR'],
  ['result="failure"', 'success'],
  ['outcome=~"(?i)server_error"', 'SUCCESS'],
  ['exception!="None"', 'None'],
  ['level="error"', 'info', 'warn'],
  ['result="broken"', 'ok', 'broken'],
  ['success="false"', 'true'],
  ['success="0"', '1'],
  ['error="true"', 'false'],
])('{%s} selects errors beside %s', (matchers, ...values) => {
  expect(isAccepted(matchers, ...values)).toBe(true);
});

test.each([
  ['another notation', 'code="5xx"', '200'],
  ['a regular expression with the wrong operator', 'code="5.."', '200'],
  ['too few digits', 'code=~"5."', '200'],
  ['numbers among words', 'status=~"5.."', 'success'],
  ['words among numbers', 'status="error"', '200'],
  ['successes, of which there are none', 'code=~"2.."', '500'],
  ['successes as 1, of which there are none', 'success="1"', '0'],
  ['a result of 1, which may be either', 'result="1"', '0'],
  ['successes as true, of which there are none', 'success="true"', 'false'],
  ['all but errors', 'code!~"5.."', '200'],
  ['another word than the program has', 'result="failure"', 'success', 'failed'],
  ['no series at all', 'code=~"5.."'],
  ['a label that is no outcome', 'handler="/error"', 'ok'],
  ['two outcomes', 'code=~"5..", result="error"', '200'],
  ['a pattern that Prometheus refuses', 'code=~"(?=5)..."', '200'],
])('%s is not taken for the absence of errors', (_, matchers, ...values) => {
  expect(isAccepted(matchers, ...values)).toBe(false);
});

test('a pattern has the syntax of RE2', () => expect(isAccepted('code=~"(?P<a>5)[[:digit:]]+"', '200')).toBe(true));

test('the series of any outcome have to match all other labels, and have that of the outcome', () => {
  const selector = 'requests{job="shop",code=~"5.."}';
  const instead = new Map([[selector, errorSelector(parseSelector(selector))!.anyOutcome]]);
  expect(withSelectors(parseExpression(`rate(${selector}[5m]) / rate(requests[5m])`), instead).text).toBe(
    'rate(requests{job="shop","code"!=""}[5m]) / rate(requests[5m])',
  );
});
