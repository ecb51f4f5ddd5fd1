export { openRunSeries as openSeries } from '../programs/prometheus/stored.ts';
export { reportRun as reportStage } from '../report/stored_run.ts';
export { judgeRun as judgeStage } from '../verdict/judge.ts';
