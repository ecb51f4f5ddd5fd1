// Generated from scenarios/scenario.schema.json by docs/generate.ts.
"use strict";
module.exports = validate52;
module.exports.default = validate52;
const schema19 = {"$schema":"https://json-schema.org/draft/2020-12/schema","title":"Gameday scenario","description":"A load, a list of faults, and a list of alert rules that must stay silent (or must fire).","type":"object","additionalProperties":false,"required":["version","id","title","system","load"],"if":{"required":["version"],"properties":{"version":{"const":2}}},"else":{"required":["criteria"]},"properties":{"version":{"description":"Version of this format. In 2 every alert must stay silent that `criteria` do not name, in 1 it is not judged.","enum":[1,2]},"id":{"description":"Unique among all scenarios; part of a run's id.","type":"string","pattern":"^[A-Za-z0-9][A-Za-z0-9-]{0,63}$","examples":["kv-leader-dies","kv-storm"],"errorMessage":"an id of letters, digits and dashes, at most 64 characters"},"title":{"description":"One line for people.","type":"string","minLength":1,"maxLength":120},"system":{"description":"The system under test, a folder in services/.","type":"string","minLength":1},"nodes":{"description":"How many nodes; the system's default when absent.","$ref":"#/$defs/count"},"host_nodes":{"description":"How many of the nodes one process hosts, where the system can; faults then strike whole processes. The system's default when absent.","$ref":"#/$defs/count"},"cores":{"description":"How many cores a machine needs for this scenario. With fewer, the run says so before it starts, and is inconclusive.","$ref":"#/$defs/count"},"backing":{"description":"How many servers of the service that backs the nodes, such as NATS; the system's default when absent.","$ref":"#/$defs/count"},"parameters":{"description":"Values for the parameters of the manifest, as they are written. `--set name=value` overrides them.","type":"object","errorMessage":"names with their values, such as { sync: on }","additionalProperties":{"not":{"anyOf":[{"type":"object"},{"type":"array"}]},"errorMessage":"a text, such as on or 16.4"}},"start_from":{"description":"The nodes start from the release before the working tree; the fault `upgrade` brings them to it.","enum":["previous"]},"simulator":{"description":"Run in virtual time, as with --backend simulator.","type":"object","additionalProperties":false,"properties":{"network":{"description":"zone, region, multi-region, or the path of a CSV file with round trips in milliseconds.","type":"string","minLength":1},"mode":{"description":"exact steps the whole core of every process; scaled is for thousands. When absent, the size decides.","enum":["exact","scaled"]},"sample":{"description":"How much of the time without faults is simulated. Not with --ci.","$ref":"#/$defs/probability"},"cores":{"description":"Of each machine. 4 when absent.","type":"integer","minimum":1,"maximum":1024},"one_machine":{"description":"All processes and k6 share the cores of one machine, as in a real run. When absent, each process has its own.","type":"boolean"},"cost_factor":{"description":"All work takes so many times as long, to see how much room a result has.","type":"number","minimum":0.1,"maximum":100},"bandwidth":{"description":"What each machine can send to all others together. 390MB/s when absent.","type":"string","pattern":"^(?=.*[1-9])\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)/s$","errorMessage":"a data rate above 0, such as 10MB/s"},"entries":{"description":"Clients talk to only so many of the processes. When absent, to all.","type":"integer","minimum":1}}},"load":{"description":"What k6 does.","examples":[{"script":"kv/steady.ts","rate":"100/s","duration":"30s"},{"script":"steady.ts","rate":"10/s","duration":"5m"}],"type":"object","additionalProperties":false,"if":{"required":["profile"],"properties":{"profile":{"const":"count"}}},"then":{"properties":{"rate":{"not":{},"errorMessage":"no rate: with the profile count, `count` and `duration` make it"},"of_peak":{"not":{},"errorMessage":"nothing here: the profile count has no rate"}},"oneOf":[{"required":["count"]},{"required":["size","bursts"]}],"errorMessage":"with the profile count exactly one of `count`, and `size` with `bursts`"},"else":{"if":{"required":["workload","concurrency"]},"then":{"required":["duration"],"properties":{"profile":{"pattern":"^steady$","type":"string","errorMessage":"no profile beside `concurrency`, or count"},"of_peak":{"not":{},"errorMessage":"nothing here: with `concurrency` the clients set the pace"}}},"else":{"if":{"properties":{"profile":{"const":"steady"},"rate":false,"of_peak":false,"segment":false,"workload":false}},"else":{"required":["rate","duration"]},"properties":{"concurrency":{"not":{},"errorMessage":"nothing here: only a workload or the profile count takes it"}}},"properties":{"count":{"$ref":"#/$defs/onlyOfCount"},"size":{"$ref":"#/$defs/onlyOfCount"},"bursts":{"$ref":"#/$defs/onlyOfCount"},"pause":{"$ref":"#/$defs/onlyOfCount"}}},"allOf":[{"if":{"required":["workload"]},"then":{"properties":{"script":{"not":{},"errorMessage":"no script beside `workload`: leave one of the two out"}}},"else":{"required":["script"],"properties":{"send_to":{"not":{},"errorMessage":"nothing here: a script chooses its nodes itself"},"keys":{"$ref":"#/$defs/onlyOfWorkload"},"value_size":{"$ref":"#/$defs/onlyOfWorkload"},"mix":{"$ref":"#/$defs/onlyOfWorkload"}}}},{"if":{"properties":{"profile":{"enum":["steady","smoke","soak"]}}},"else":{"properties":{"segment":{"$ref":"#/$defs/onlyOfConstant"}}}}],"properties":{"script":{"description":"Path under loadtests/, or from the folder of the manifest.","type":"string","pattern":"^[^/\\s].*\\.(?:ts|js|mjs)$","examples":["kv/steady.ts","steady.ts"],"errorMessage":"the relative path of a script, such as kv/steady.ts or ../k6/load.js"},"workload":{"description":"A ready-made load in place of a script, for a system whose manifest has connect: see docs/guides/workloads.md.","type":"string","examples":["set","register"],"errorMessage":"the name of a workload, such as set"},"send_to":{"description":"Where the clients of a workload send. leader: each stays with a node as long as that says it leads. The default is leader if a node says so before the load, and otherwise any.","enum":["leader","any"]},"keys":{"description":"The number of keys, lists or logs that the clients of a workload share.","type":"integer","minimum":1,"maximum":100000,"errorMessage":"a number of keys from 1 to 100000"},"value_size":{"description":"The size to which the values of a workload are padded, at most 1MB.","oneOf":[{"type":"integer","minimum":1},{"type":"string","pattern":"^\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)$"}],"examples":["100B","4KB"],"errorMessage":"a size such as 100B, 4KB or 1MB"},"mix":{"description":"The weights of a workload's kinds of operation, and of the connection's further writes and reads, by name. A kind that is not named does not occur.","type":"object","additionalProperties":{"type":"number","minimum":0,"maximum":1000000,"errorMessage":"a weight from 0 to 1000000"},"examples":[{"read":2,"write":1,"compare_and_set":1}],"errorMessage":"weights by name, such as { read: 2, write: 1 }"},"profile":{"description":"Shape of the load, see loadtests/profiles.ts.","enum":["smoke","steady","load","stress","soak","spike","breakpoint","count"],"default":"steady"},"rate":{"description":"Operations started, whatever the system answers. When absent, the script's own executors make the load.","$ref":"#/$defs/rate"},"of_peak":{"description":"The run first measures the peak throughput, from `rate` upwards. The profile's highest rate is then this share of it, such as 200%.","$ref":"#/$defs/probability"},"own_core":{"description":"k6 gets the last core to itself, and the objective processors is about the others. Without Linux and two cores, the run warns and k6 shares them.","type":"boolean"},"duration":{"description":"How long the load lasts. Without a rate the script's own schedule is fitted to it. With the profile count the operations are spread over this time; without it they follow each other at once.","$ref":"#/$defs/duration"},"segment":{"description":"Splits a long load: after this time another k6 process takes over.","$ref":"#/$defs/duration"},"deadline":{"description":"An operation that has not succeeded by then, retries included, has failed.","$ref":"#/$defs/duration","default":"5s"},"count":{"description":"With the profile count: operations in all.","$ref":"#/$defs/operations"},"concurrency":{"description":"Clients, each with one operation at a time. Those of a workload go on for `duration`, and `rate` is then a cap. With the profile count there are 10 unless given, or one for each operation of a burst.","type":"integer","minimum":1,"maximum":1000,"errorMessage":"a number of clients from 1 to 1000"},"size":{"description":"With the profile count: operations in a burst.","$ref":"#/$defs/operations"},"bursts":{"description":"With the profile count: how many bursts.","$ref":"#/$defs/operations"},"pause":{"description":"From the end of a burst to the start of the next one.","$ref":"#/$defs/duration"},"read_share":{"description":"Share of the operations that are reads, where the script lets it be chosen.","type":"string","pattern":"^(100(\\.0+)?|\\d{1,2}(\\.\\d+)?)\\s*%$","examples":["50%","90%"],"errorMessage":"a share such as 50%"},"via":{"description":"Base URLs that lead to the nodes, such as that of a load balancer. Requests to them count as requests to the nodes.","type":"array","items":{"type":"string","pattern":"^[A-Za-z][A-Za-z0-9+.-]*://[^\\s/?#]+","examples":["http://localhost:8080"],"errorMessage":"a URL such as http://localhost:8080"}},"history":{"description":"Record every operation, so that the checkers can judge. Without it they have nothing to say.","type":"boolean","default":true}}},"settle":{"description":"Wait after the load for the last scrape and the checkers.","$ref":"#/$defs/duration","default":"8s"},"objectives":{"description":"The numbers that rules compare with, exported as gameday_objective_<name>_<unit>.","type":"object","propertyNames":{"pattern":"^[a-z][a-z0-9_]{0,63}$","errorMessage":"an objective's name of lower-case letters, digits and underscores"},"additionalProperties":{"$ref":"#/$defs/objective"}},"faults":{"type":"array","items":{"$ref":"#/$defs/fault"},"maxItems":1000},"judge":{"description":"With safety, only the checkers decide, as for the brisk faults of a search: no objectives, no thresholds of k6, and no other alerts unless `criteria` name them.","enum":["safety"]},"criteria":{"description":"What alerts must do. With version 2 only the exceptions: all other alerts must stay silent.","type":"array","minItems":1,"items":{"$ref":"#/$defs/criterion"}},"ci":{"description":"A smaller size and a shorter schedule for continuous integration; never another rule or objective.","type":"object","additionalProperties":false,"errorMessage":"nodes, cores, load, settle or faults: `ci` may shrink size and schedule, never a criterion or an objective","properties":{"nodes":{"$ref":"#/$defs/count"},"cores":{"$ref":"#/$defs/count"},"load":{"type":"object","additionalProperties":false,"properties":{"rate":{"$ref":"#/$defs/rate"},"duration":{"$ref":"#/$defs/duration"},"segment":{"$ref":"#/$defs/duration"},"count":{"$ref":"#/$defs/operations"},"bursts":{"$ref":"#/$defs/operations"}}},"settle":{"$ref":"#/$defs/duration"},"faults":{"description":"Merged by name with the scenario's faults.","type":"array","items":{"type":"object","additionalProperties":false,"required":["name"],"properties":{"name":{"$ref":"#/$defs/faultName"},"at":{"$ref":"#/$defs/duration"},"wait":{"$ref":"#/$defs/duration"},"heal_after":{"$ref":"#/$defs/duration"},"every":{"$ref":"#/$defs/duration"},"count":{"$ref":"#/$defs/injections"}}}}}}},"$defs":{"count":{"type":"integer","minimum":1,"maximum":100000},"injections":{"type":"integer","minimum":1,"maximum":100,"errorMessage":"a number of injections from 1 to 100"},"onlyOfConstant":{"not":{},"errorMessage":"nothing here: every k6 process of the chain would begin the profile anew; only steady, smoke and soak take it"},"onlyOfWorkload":{"not":{},"errorMessage":"nothing here: only a `workload` takes it"},"onlyOfCount":{"not":{},"errorMessage":"nothing here: only the profile count takes it"},"operations":{"type":"integer","minimum":1,"maximum":10000000,"errorMessage":"a whole number from 1 to 10000000"},"duration":{"examples":["30s","1m30s"],"type":"string","pattern":"^(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)$","errorMessage":"a duration such as 500ms, 30s or 1m30s"},"rate":{"examples":["100/s","20/m"],"type":"string","pattern":"^\\d+(\\.\\d+)?/(s|m|h)$","errorMessage":"a rate such as 100/s"},"objective":{"examples":["50ms","99.9%"],"type":"string","pattern":"^((0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)|\\d+(\\.\\d+)?(\\s*%|/s|/m|/h))$","errorMessage":"a duration (50ms), a percentage (99.9%) or a rate (100/s)"},"faultName":{"examples":["leader-dies","disk-slow"],"type":"string","pattern":"^[a-z][a-z0-9-]{0,63}$","errorMessage":"a fault's name of lower-case letters, digits and dashes"},"target":{"examples":["leader","node:0"],"description":"A role of the system (leader, follower), followers, any, all, minority, majority, node:N, a share of the processes such as 30%, or with `after` also same.","type":"string","minLength":1,"errorMessage":"a target such as leader, followers, any, all or node:0"},"targetOrGroups":{"examples":["leader",["50%","50%"]],"oneOf":[{"type":"string","minLength":1},{"type":"array","minItems":2,"items":{"oneOf":[{"type":"string","pattern":"^\\d+(\\.\\d+)?\\s*%$"},{"type":"array","minItems":1,"items":{"type":"string","pattern":"^[a-z]+:\\d+$"}}]}}],"errorMessage":"a target such as leader, or groups such as [50%, 50%] or [[node:0], [node:1, node:2]]"},"probability":{"examples":["5%","50%"],"type":"string","pattern":"^\\d+(\\.\\d+)?\\s*%$","errorMessage":"a percentage such as 5%"},"fault":{"type":"object","additionalProperties":false,"required":["name"],"allOf":[{"if":{"required":["after"]},"else":{"required":["at"]}},{"if":{"required":["operate"]},"else":{"required":["heal_after"]}}],"properties":{"name":{"$ref":"#/$defs/faultName"},"at":{"description":"From the start of the load.","$ref":"#/$defs/duration"},"after":{"description":"Instead of `at`: starts as soon as the fault with this name is in force, and each time if that one repeats.","$ref":"#/$defs/faultName"},"wait":{"description":"With `after`: starts so much later.","$ref":"#/$defs/duration"},"heal_after":{"description":"From the injection. With `never`, the other nodes must carry on without the target.","examples":["30s","1m30s"],"type":"string","pattern":"^(never|(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+))$","errorMessage":"a duration such as 500ms, 30s or 1m30s, or never"},"every":{"description":"With `count`: from one injection to the next.","$ref":"#/$defs/duration"},"count":{"description":"With `every`: how many injections.","$ref":"#/$defs/injections"},"kill":{"description":"SIGKILL. Healing starts the node on the same data.","$ref":"#/$defs/target"},"pause":{"description":"SIGSTOP. Healing sends SIGCONT.","$ref":"#/$defs/target"},"restart":{"description":"SIGTERM, and SIGKILL after the manifest's `stopWithinSeconds`. Healing starts the node on the same data.","$ref":"#/$defs/target"},"upgrade":{"description":"SIGTERM. Healing starts the current version on the same data. Needs `start_from: previous`.","$ref":"#/$defs/target"},"partition":{"description":"Drops every byte between the target and the others, or between groups, which may overlap. Connections stay open.","$ref":"#/$defs/targetOrGroups"},"latency":{"description":"Delays every byte by `delay`, give or take `jitter`, in each direction: a round trip takes twice that.","$ref":"#/$defs/targetOrGroups"},"bandwidth":{"description":"Limits the target's links to `rate` in each direction.","$ref":"#/$defs/target"},"reset":{"description":"Closes the target's connections, and resets new ones at their first byte.","$ref":"#/$defs/target"},"stall":{"description":"In each 200 ms (`delay`) a link holds its data back with `probability`, as after a lost packet.","$ref":"#/$defs/target"},"packet_loss":{"description":"Drops packets from other nodes to the target. With `links` it needs root and `nft`.","$ref":"#/$defs/target"},"message_loss":{"description":"The target loses messages to its peers.","$ref":"#/$defs/target"},"message_duplication":{"description":"The target sends messages to its peers twice.","$ref":"#/$defs/target"},"message_reordering":{"description":"The target sends messages to its peers out of order.","$ref":"#/$defs/target"},"disk_full":{"description":"Fills the target's disk, which needs root. A system that lists it in `nodeFaults.kinds` fails each write itself instead.","$ref":"#/$defs/target"},"disk_stall":{"description":"Every write to the target's disk waits until the heal. Needs root.","$ref":"#/$defs/target"},"power_failure":{"description":"Ends the target at once, and drops what it has not synced. `all` includes backing servers. Healing starts it again. Needs root.","$ref":"#/$defs/target"},"corrupt_file":{"description":"Kills the target, damages a file that matches `file`, and starts it. `as` is `flip-bit` or `truncate`. If the node then exits, healing puts the file back.","$ref":"#/$defs/target"},"slow_fsync":{"description":"Each fsync of the target, or a share of them (`probability`), takes `delay` longer.","$ref":"#/$defs/target"},"lying_fsync":{"description":"An fsync of the target returns and syncs nothing. `as` is `skip`, `skip-some` or `skip-and-claim`.","$ref":"#/$defs/target"},"torn_write":{"description":"Cuts a write in the middle and kills the process. Healing starts the node on the same data. Needs load.","$ref":"#/$defs/target"},"flipped_bit":{"description":"Flips a bit of the log and starts the node again, which must refuse the data. Healing moves the data aside, and an empty node joins under a new id.","$ref":"#/$defs/target"},"clock_skew":{"description":"The target's clock jumps by `offset`, or runs at `rate` times the true speed.","$ref":"#/$defs/target"},"misbehave":{"description":"The target breaks the rule of its protocol that `as` names. With `share`, only that share of the nodes in a process does.","$ref":"#/$defs/target"},"operate":{"description":"Runs the manifest's operation that `as` names, such as `promote`, on a running node. Needs no `heal_after`.","$ref":"#/$defs/target"},"silence":{"description":"Stops the metrics of the target: `orchestrator` (its /metrics answers 500) or `load` (k6 is paused).","$ref":"#/$defs/target"},"direction":{"description":"Of links: what the target sends (out), what it is sent (in), or both.","enum":["both","in","out"]},"delay":{"$ref":"#/$defs/duration"},"jitter":{"$ref":"#/$defs/duration"},"rate":{"description":"Of bandwidth: data a second; of clock_skew: a factor.","examples":["100KB/s",1.5],"oneOf":[{"type":"string","pattern":"^\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)/s$"},{"type":"number","exclusiveMinimum":0}],"errorMessage":"a data rate such as 100KB/s, or for a clock a factor such as 1.5"},"probability":{"$ref":"#/$defs/probability"},"offset":{"examples":["-500ms","5s"],"type":"string","pattern":"^[+-]?(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)$","errorMessage":"a duration with or without a sign, such as -500ms or 5s"},"as":{"description":"A misbehaviour of the system, how an fsync lies, or how a file is damaged.","type":"string","minLength":1},"file":{"description":"Of corrupt_file: a pattern of files in the node's data directory, of which the seed chooses one.","examples":["wal/*.log","**/*.blk"],"type":"string","minLength":1},"share":{"description":"Of misbehave: how many of the nodes that the target hosts; all when absent.","$ref":"#/$defs/probability"},"objectives":{"description":"What holds in place of the scenario's objectives during this fault; `none` promises nothing.","type":"object","additionalProperties":{"if":{"const":"none"},"else":{"$ref":"#/$defs/objective"}}}},"oneOf":[{"required":["kill"]},{"required":["pause"]},{"required":["restart"]},{"required":["upgrade"]},{"required":["partition"]},{"required":["latency"]},{"required":["bandwidth"]},{"required":["reset"]},{"required":["stall"]},{"required":["packet_loss"]},{"required":["message_loss"]},{"required":["message_duplication"]},{"required":["message_reordering"]},{"required":["disk_full"]},{"required":["disk_stall"]},{"required":["power_failure"]},{"required":["corrupt_file"]},{"required":["slow_fsync"]},{"required":["lying_fsync"]},{"required":["torn_write"]},{"required":["flipped_bit"]},{"required":["clock_skew"]},{"required":["misbehave"]},{"required":["operate"]},{"required":["silence"]}],"errorMessage":"exactly one of kill, pause, restart, upgrade, partition, latency, bandwidth, reset, stall, packet_loss, message_loss, message_duplication, message_reordering, disk_full, disk_stall, power_failure, corrupt_file, slow_fsync, lying_fsync, torn_write, flipped_bit, clock_skew, misbehave, operate or silence with its target, such as `kill: leader`"},"criterion":{"type":"object","additionalProperties":false,"required":["alert"],"if":{"required":["not_judged"]},"then":{"maxProperties":2,"errorMessage":"nothing but `alert` and `not_judged`"},"else":{"required":["expect"]},"properties":{"alert":{"description":"An alerting rule of the system or a shared one. With version 2 also `others`: all that have no criterion.","type":"string","minLength":1},"expect":{"enum":["silent","firing"]},"not_judged":{"description":"With version 2: the alert may fire, for this reason.","type":"string","minLength":1,"errorMessage":"the reason why the alert is not judged"},"during":{"description":"Inside the window of this fault.","$ref":"#/$defs/faultName"},"outside":{"description":"Firing is allowed inside the window of any fault (`faults`), or of the fault with this name.","$ref":"#/$defs/faultName"},"within":{"description":"Must fire so soon after the injection.","$ref":"#/$defs/duration"},"stretch":{"description":"Judged as if the run had lasted this many times as long: for rules whose windows are minutes, hours or days. `auto` chooses a factor for each rule.","if":{"const":"auto"},"else":{"type":"integer","minimum":2,"maximum":100000,"errorMessage":"auto, or a whole factor from 2 to 100000"}}}}}};
const func1 = Object.prototype.hasOwnProperty;
const func2 = require("ajv/dist/runtime/ucs2length").default;
const pattern3 = new RegExp("^[A-Za-z0-9][A-Za-z0-9-]{0,63}$", "u");
const pattern5 = new RegExp("^(?=.*[1-9])\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)/s$", "u");
const pattern6 = new RegExp("^steady$", "u");
const pattern7 = new RegExp("^[^/\\s].*\\.(?:ts|js|mjs)$", "u");
const pattern8 = new RegExp("^\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)$", "u");
const pattern11 = new RegExp("^(100(\\.0+)?|\\d{1,2}(\\.\\d+)?)\\s*%$", "u");
const pattern12 = new RegExp("^[A-Za-z][A-Za-z0-9+.-]*://[^\\s/?#]+", "u");
const pattern13 = new RegExp("^[a-z][a-z0-9_]{0,63}$", "u");
const schema20 = {"type":"integer","minimum":1,"maximum":100000};

function validate53(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate53.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
if(!(((typeof data == "number") && (!(data % 1) && !isNaN(data))) && (isFinite(data)))){
const err0 = {instancePath,schemaPath:"#/type",keyword:"type",params:{type: "integer"},message:"must be integer",schema:schema20.type,parentSchema:schema20,data};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
if((typeof data == "number") && (isFinite(data))){
if(data > 100000 || isNaN(data)){
const err1 = {instancePath,schemaPath:"#/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100000},message:"must be <= 100000",schema:100000,parentSchema:schema20,data};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
if(data < 1 || isNaN(data)){
const err2 = {instancePath,schemaPath:"#/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1",schema:1,parentSchema:schema20,data};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
}
validate53.errors = vErrors;
return errors === 0;
}
validate53.evaluated = {"dynamicProps":false,"dynamicItems":false};

const schema21 = {"examples":["5%","50%"],"type":"string","pattern":"^\\d+(\\.\\d+)?\\s*%$","errorMessage":"a percentage such as 5%"};
const pattern4 = new RegExp("^\\d+(\\.\\d+)?\\s*%$", "u");

function validate58(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate58.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
if(typeof data === "string"){
if(!pattern4.test(data)){
const err0 = {instancePath,schemaPath:"#/pattern",keyword:"pattern",params:{pattern: "^\\d+(\\.\\d+)?\\s*%$"},message:"must match pattern \""+"^\\d+(\\.\\d+)?\\s*%$"+"\"",schema:"^\\d+(\\.\\d+)?\\s*%$",parentSchema:schema21,data};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
else {
const err1 = {instancePath,schemaPath:"#/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema21.type,parentSchema:schema21,data};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
validate58.errors = vErrors;
return errors === 0;
}
validate58.evaluated = {"dynamicProps":false,"dynamicItems":false};

const schema22 = {"not":{},"errorMessage":"nothing here: only a `workload` takes it"};

function validate60(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate60.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
const err0 = {instancePath,schemaPath:"#/not",keyword:"not",params:{},message:"must NOT be valid",schema:schema22.not,parentSchema:schema22,data};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
validate60.errors = vErrors;
return errors === 0;
}
validate60.evaluated = {"dynamicProps":false,"dynamicItems":false};

const schema23 = {"not":{},"errorMessage":"nothing here: every k6 process of the chain would begin the profile anew; only steady, smoke and soak take it"};

function validate64(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate64.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
const err0 = {instancePath,schemaPath:"#/not",keyword:"not",params:{},message:"must NOT be valid",schema:schema23.not,parentSchema:schema23,data};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
validate64.errors = vErrors;
return errors === 0;
}
validate64.evaluated = {"dynamicProps":false,"dynamicItems":false};

const schema24 = {"not":{},"errorMessage":"nothing here: only the profile count takes it"};

function validate66(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate66.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
const err0 = {instancePath,schemaPath:"#/not",keyword:"not",params:{},message:"must NOT be valid",schema:schema24.not,parentSchema:schema24,data};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
validate66.errors = vErrors;
return errors === 0;
}
validate66.evaluated = {"dynamicProps":false,"dynamicItems":false};

const schema25 = {"examples":["100/s","20/m"],"type":"string","pattern":"^\\d+(\\.\\d+)?/(s|m|h)$","errorMessage":"a rate such as 100/s"};
const pattern9 = new RegExp("^\\d+(\\.\\d+)?/(s|m|h)$", "u");

function validate71(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate71.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
if(typeof data === "string"){
if(!pattern9.test(data)){
const err0 = {instancePath,schemaPath:"#/pattern",keyword:"pattern",params:{pattern: "^\\d+(\\.\\d+)?/(s|m|h)$"},message:"must match pattern \""+"^\\d+(\\.\\d+)?/(s|m|h)$"+"\"",schema:"^\\d+(\\.\\d+)?/(s|m|h)$",parentSchema:schema25,data};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
else {
const err1 = {instancePath,schemaPath:"#/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema25.type,parentSchema:schema25,data};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
validate71.errors = vErrors;
return errors === 0;
}
validate71.evaluated = {"dynamicProps":false,"dynamicItems":false};

const schema26 = {"examples":["30s","1m30s"],"type":"string","pattern":"^(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)$","errorMessage":"a duration such as 500ms, 30s or 1m30s"};
const pattern10 = new RegExp("^(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)$", "u");

function validate74(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate74.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
if(typeof data === "string"){
if(!pattern10.test(data)){
const err0 = {instancePath,schemaPath:"#/pattern",keyword:"pattern",params:{pattern: "^(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)$"},message:"must match pattern \""+"^(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)$"+"\"",schema:"^(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)$",parentSchema:schema26,data};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
else {
const err1 = {instancePath,schemaPath:"#/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema26.type,parentSchema:schema26,data};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
validate74.errors = vErrors;
return errors === 0;
}
validate74.evaluated = {"dynamicProps":false,"dynamicItems":false};

const schema27 = {"type":"integer","minimum":1,"maximum":10000000,"errorMessage":"a whole number from 1 to 10000000"};

function validate78(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate78.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
if(!(((typeof data == "number") && (!(data % 1) && !isNaN(data))) && (isFinite(data)))){
const err0 = {instancePath,schemaPath:"#/type",keyword:"type",params:{type: "integer"},message:"must be integer",schema:schema27.type,parentSchema:schema27,data};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
if((typeof data == "number") && (isFinite(data))){
if(data > 10000000 || isNaN(data)){
const err1 = {instancePath,schemaPath:"#/maximum",keyword:"maximum",params:{comparison: "<=", limit: 10000000},message:"must be <= 10000000",schema:10000000,parentSchema:schema27,data};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
if(data < 1 || isNaN(data)){
const err2 = {instancePath,schemaPath:"#/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1",schema:1,parentSchema:schema27,data};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
}
validate78.errors = vErrors;
return errors === 0;
}
validate78.evaluated = {"dynamicProps":false,"dynamicItems":false};

const schema28 = {"examples":["50ms","99.9%"],"type":"string","pattern":"^((0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)|\\d+(\\.\\d+)?(\\s*%|/s|/m|/h))$","errorMessage":"a duration (50ms), a percentage (99.9%) or a rate (100/s)"};
const pattern14 = new RegExp("^((0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)|\\d+(\\.\\d+)?(\\s*%|/s|/m|/h))$", "u");

function validate84(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate84.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
if(typeof data === "string"){
if(!pattern14.test(data)){
const err0 = {instancePath,schemaPath:"#/pattern",keyword:"pattern",params:{pattern: "^((0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)|\\d+(\\.\\d+)?(\\s*%|/s|/m|/h))$"},message:"must match pattern \""+"^((0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)|\\d+(\\.\\d+)?(\\s*%|/s|/m|/h))$"+"\"",schema:"^((0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)|\\d+(\\.\\d+)?(\\s*%|/s|/m|/h))$",parentSchema:schema28,data};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
else {
const err1 = {instancePath,schemaPath:"#/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema28.type,parentSchema:schema28,data};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
validate84.errors = vErrors;
return errors === 0;
}
validate84.evaluated = {"dynamicProps":false,"dynamicItems":false};

const schema29 = {"type":"object","additionalProperties":false,"required":["name"],"allOf":[{"if":{"required":["after"]},"else":{"required":["at"]}},{"if":{"required":["operate"]},"else":{"required":["heal_after"]}}],"properties":{"name":{"$ref":"#/$defs/faultName"},"at":{"description":"From the start of the load.","$ref":"#/$defs/duration"},"after":{"description":"Instead of `at`: starts as soon as the fault with this name is in force, and each time if that one repeats.","$ref":"#/$defs/faultName"},"wait":{"description":"With `after`: starts so much later.","$ref":"#/$defs/duration"},"heal_after":{"description":"From the injection. With `never`, the other nodes must carry on without the target.","examples":["30s","1m30s"],"type":"string","pattern":"^(never|(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+))$","errorMessage":"a duration such as 500ms, 30s or 1m30s, or never"},"every":{"description":"With `count`: from one injection to the next.","$ref":"#/$defs/duration"},"count":{"description":"With `every`: how many injections.","$ref":"#/$defs/injections"},"kill":{"description":"SIGKILL. Healing starts the node on the same data.","$ref":"#/$defs/target"},"pause":{"description":"SIGSTOP. Healing sends SIGCONT.","$ref":"#/$defs/target"},"restart":{"description":"SIGTERM, and SIGKILL after the manifest's `stopWithinSeconds`. Healing starts the node on the same data.","$ref":"#/$defs/target"},"upgrade":{"description":"SIGTERM. Healing starts the current version on the same data. Needs `start_from: previous`.","$ref":"#/$defs/target"},"partition":{"description":"Drops every byte between the target and the others, or between groups, which may overlap. Connections stay open.","$ref":"#/$defs/targetOrGroups"},"latency":{"description":"Delays every byte by `delay`, give or take `jitter`, in each direction: a round trip takes twice that.","$ref":"#/$defs/targetOrGroups"},"bandwidth":{"description":"Limits the target's links to `rate` in each direction.","$ref":"#/$defs/target"},"reset":{"description":"Closes the target's connections, and resets new ones at their first byte.","$ref":"#/$defs/target"},"stall":{"description":"In each 200 ms (`delay`) a link holds its data back with `probability`, as after a lost packet.","$ref":"#/$defs/target"},"packet_loss":{"description":"Drops packets from other nodes to the target. With `links` it needs root and `nft`.","$ref":"#/$defs/target"},"message_loss":{"description":"The target loses messages to its peers.","$ref":"#/$defs/target"},"message_duplication":{"description":"The target sends messages to its peers twice.","$ref":"#/$defs/target"},"message_reordering":{"description":"The target sends messages to its peers out of order.","$ref":"#/$defs/target"},"disk_full":{"description":"Fills the target's disk, which needs root. A system that lists it in `nodeFaults.kinds` fails each write itself instead.","$ref":"#/$defs/target"},"disk_stall":{"description":"Every write to the target's disk waits until the heal. Needs root.","$ref":"#/$defs/target"},"power_failure":{"description":"Ends the target at once, and drops what it has not synced. `all` includes backing servers. Healing starts it again. Needs root.","$ref":"#/$defs/target"},"corrupt_file":{"description":"Kills the target, damages a file that matches `file`, and starts it. `as` is `flip-bit` or `truncate`. If the node then exits, healing puts the file back.","$ref":"#/$defs/target"},"slow_fsync":{"description":"Each fsync of the target, or a share of them (`probability`), takes `delay` longer.","$ref":"#/$defs/target"},"lying_fsync":{"description":"An fsync of the target returns and syncs nothing. `as` is `skip`, `skip-some` or `skip-and-claim`.","$ref":"#/$defs/target"},"torn_write":{"description":"Cuts a write in the middle and kills the process. Healing starts the node on the same data. Needs load.","$ref":"#/$defs/target"},"flipped_bit":{"description":"Flips a bit of the log and starts the node again, which must refuse the data. Healing moves the data aside, and an empty node joins under a new id.","$ref":"#/$defs/target"},"clock_skew":{"description":"The target's clock jumps by `offset`, or runs at `rate` times the true speed.","$ref":"#/$defs/target"},"misbehave":{"description":"The target breaks the rule of its protocol that `as` names. With `share`, only that share of the nodes in a process does.","$ref":"#/$defs/target"},"operate":{"description":"Runs the manifest's operation that `as` names, such as `promote`, on a running node. Needs no `heal_after`.","$ref":"#/$defs/target"},"silence":{"description":"Stops the metrics of the target: `orchestrator` (its /metrics answers 500) or `load` (k6 is paused).","$ref":"#/$defs/target"},"direction":{"description":"Of links: what the target sends (out), what it is sent (in), or both.","enum":["both","in","out"]},"delay":{"$ref":"#/$defs/duration"},"jitter":{"$ref":"#/$defs/duration"},"rate":{"description":"Of bandwidth: data a second; of clock_skew: a factor.","examples":["100KB/s",1.5],"oneOf":[{"type":"string","pattern":"^\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)/s$"},{"type":"number","exclusiveMinimum":0}],"errorMessage":"a data rate such as 100KB/s, or for a clock a factor such as 1.5"},"probability":{"$ref":"#/$defs/probability"},"offset":{"examples":["-500ms","5s"],"type":"string","pattern":"^[+-]?(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)$","errorMessage":"a duration with or without a sign, such as -500ms or 5s"},"as":{"description":"A misbehaviour of the system, how an fsync lies, or how a file is damaged.","type":"string","minLength":1},"file":{"description":"Of corrupt_file: a pattern of files in the node's data directory, of which the seed chooses one.","examples":["wal/*.log","**/*.blk"],"type":"string","minLength":1},"share":{"description":"Of misbehave: how many of the nodes that the target hosts; all when absent.","$ref":"#/$defs/probability"},"objectives":{"description":"What holds in place of the scenario's objectives during this fault; `none` promises nothing.","type":"object","additionalProperties":{"if":{"const":"none"},"else":{"$ref":"#/$defs/objective"}}}},"oneOf":[{"required":["kill"]},{"required":["pause"]},{"required":["restart"]},{"required":["upgrade"]},{"required":["partition"]},{"required":["latency"]},{"required":["bandwidth"]},{"required":["reset"]},{"required":["stall"]},{"required":["packet_loss"]},{"required":["message_loss"]},{"required":["message_duplication"]},{"required":["message_reordering"]},{"required":["disk_full"]},{"required":["disk_stall"]},{"required":["power_failure"]},{"required":["corrupt_file"]},{"required":["slow_fsync"]},{"required":["lying_fsync"]},{"required":["torn_write"]},{"required":["flipped_bit"]},{"required":["clock_skew"]},{"required":["misbehave"]},{"required":["operate"]},{"required":["silence"]}],"errorMessage":"exactly one of kill, pause, restart, upgrade, partition, latency, bandwidth, reset, stall, packet_loss, message_loss, message_duplication, message_reordering, disk_full, disk_stall, power_failure, corrupt_file, slow_fsync, lying_fsync, torn_write, flipped_bit, clock_skew, misbehave, operate or silence with its target, such as `kill: leader`"};
const schema30 = {"examples":["leader-dies","disk-slow"],"type":"string","pattern":"^[a-z][a-z0-9-]{0,63}$","errorMessage":"a fault's name of lower-case letters, digits and dashes"};
const pattern15 = new RegExp("^[a-z][a-z0-9-]{0,63}$", "u");

function validate87(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate87.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
if(typeof data === "string"){
if(!pattern15.test(data)){
const err0 = {instancePath,schemaPath:"#/pattern",keyword:"pattern",params:{pattern: "^[a-z][a-z0-9-]{0,63}$"},message:"must match pattern \""+"^[a-z][a-z0-9-]{0,63}$"+"\"",schema:"^[a-z][a-z0-9-]{0,63}$",parentSchema:schema30,data};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
else {
const err1 = {instancePath,schemaPath:"#/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema30.type,parentSchema:schema30,data};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
validate87.errors = vErrors;
return errors === 0;
}
validate87.evaluated = {"dynamicProps":false,"dynamicItems":false};

const schema31 = {"type":"integer","minimum":1,"maximum":100,"errorMessage":"a number of injections from 1 to 100"};

function validate93(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate93.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
if(!(((typeof data == "number") && (!(data % 1) && !isNaN(data))) && (isFinite(data)))){
const err0 = {instancePath,schemaPath:"#/type",keyword:"type",params:{type: "integer"},message:"must be integer",schema:schema31.type,parentSchema:schema31,data};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
if((typeof data == "number") && (isFinite(data))){
if(data > 100 || isNaN(data)){
const err1 = {instancePath,schemaPath:"#/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100},message:"must be <= 100",schema:100,parentSchema:schema31,data};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
if(data < 1 || isNaN(data)){
const err2 = {instancePath,schemaPath:"#/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1",schema:1,parentSchema:schema31,data};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
}
validate93.errors = vErrors;
return errors === 0;
}
validate93.evaluated = {"dynamicProps":false,"dynamicItems":false};

const schema32 = {"examples":["leader","node:0"],"description":"A role of the system (leader, follower), followers, any, all, minority, majority, node:N, a share of the processes such as 30%, or with `after` also same.","type":"string","minLength":1,"errorMessage":"a target such as leader, followers, any, all or node:0"};

function validate95(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate95.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
if(typeof data === "string"){
if(func2(data) < 1){
const err0 = {instancePath,schemaPath:"#/minLength",keyword:"minLength",params:{limit: 1},message:"must NOT have fewer than 1 characters",schema:1,parentSchema:schema32,data};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
else {
const err1 = {instancePath,schemaPath:"#/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema32.type,parentSchema:schema32,data};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
validate95.errors = vErrors;
return errors === 0;
}
validate95.evaluated = {"dynamicProps":false,"dynamicItems":false};

const schema33 = {"examples":["leader",["50%","50%"]],"oneOf":[{"type":"string","minLength":1},{"type":"array","minItems":2,"items":{"oneOf":[{"type":"string","pattern":"^\\d+(\\.\\d+)?\\s*%$"},{"type":"array","minItems":1,"items":{"type":"string","pattern":"^[a-z]+:\\d+$"}}]}}],"errorMessage":"a target such as leader, or groups such as [50%, 50%] or [[node:0], [node:1, node:2]]"};
const pattern18 = new RegExp("^[a-z]+:\\d+$", "u");

function validate100(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate100.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
const _errs0 = errors;
let valid0 = false;
let passing0 = null;
const _errs1 = errors;
if(typeof data === "string"){
if(func2(data) < 1){
const err0 = {instancePath,schemaPath:"#/oneOf/0/minLength",keyword:"minLength",params:{limit: 1},message:"must NOT have fewer than 1 characters",schema:1,parentSchema:schema33.oneOf[0],data};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
else {
const err1 = {instancePath,schemaPath:"#/oneOf/0/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema33.oneOf[0].type,parentSchema:schema33.oneOf[0],data};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
var _valid0 = _errs1 === errors;
if(_valid0){
valid0 = true;
passing0 = 0;
}
const _errs3 = errors;
if(Array.isArray(data)){
if(data.length < 2){
const err2 = {instancePath,schemaPath:"#/oneOf/1/minItems",keyword:"minItems",params:{limit: 2},message:"must NOT have fewer than 2 items",schema:2,parentSchema:schema33.oneOf[1],data};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs6 = errors;
let valid3 = false;
let passing1 = null;
const _errs7 = errors;
if(typeof data0 === "string"){
if(!pattern4.test(data0)){
const err3 = {instancePath:instancePath+"/" + i0,schemaPath:"#/oneOf/1/items/oneOf/0/pattern",keyword:"pattern",params:{pattern: "^\\d+(\\.\\d+)?\\s*%$"},message:"must match pattern \""+"^\\d+(\\.\\d+)?\\s*%$"+"\"",schema:"^\\d+(\\.\\d+)?\\s*%$",parentSchema:schema33.oneOf[1].items.oneOf[0],data:data0};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
}
else {
const err4 = {instancePath:instancePath+"/" + i0,schemaPath:"#/oneOf/1/items/oneOf/0/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema33.oneOf[1].items.oneOf[0].type,parentSchema:schema33.oneOf[1].items.oneOf[0],data:data0};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
var _valid1 = _errs7 === errors;
if(_valid1){
valid3 = true;
passing1 = 0;
}
const _errs9 = errors;
if(Array.isArray(data0)){
if(data0.length < 1){
const err5 = {instancePath:instancePath+"/" + i0,schemaPath:"#/oneOf/1/items/oneOf/1/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items",schema:1,parentSchema:schema33.oneOf[1].items.oneOf[1],data:data0};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
const len1 = data0.length;
for(let i1=0; i1<len1; i1++){
let data1 = data0[i1];
if(typeof data1 === "string"){
if(!pattern18.test(data1)){
const err6 = {instancePath:instancePath+"/" + i0+"/" + i1,schemaPath:"#/oneOf/1/items/oneOf/1/items/pattern",keyword:"pattern",params:{pattern: "^[a-z]+:\\d+$"},message:"must match pattern \""+"^[a-z]+:\\d+$"+"\"",schema:"^[a-z]+:\\d+$",parentSchema:schema33.oneOf[1].items.oneOf[1].items,data:data1};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
}
else {
const err7 = {instancePath:instancePath+"/" + i0+"/" + i1,schemaPath:"#/oneOf/1/items/oneOf/1/items/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema33.oneOf[1].items.oneOf[1].items.type,parentSchema:schema33.oneOf[1].items.oneOf[1].items,data:data1};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
}
}
}
else {
const err8 = {instancePath:instancePath+"/" + i0,schemaPath:"#/oneOf/1/items/oneOf/1/type",keyword:"type",params:{type: "array"},message:"must be array",schema:schema33.oneOf[1].items.oneOf[1].type,parentSchema:schema33.oneOf[1].items.oneOf[1],data:data0};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
}
var _valid1 = _errs9 === errors;
if(_valid1 && valid3){
valid3 = false;
passing1 = [passing1, 1];
}
else {
if(_valid1){
valid3 = true;
passing1 = 1;
}
}
if(!valid3){
const err9 = {instancePath:instancePath+"/" + i0,schemaPath:"#/oneOf/1/items/oneOf",keyword:"oneOf",params:{passingSchemas: passing1},message:"must match exactly one schema in oneOf",schema:schema33.oneOf[1].items.oneOf,parentSchema:schema33.oneOf[1].items,data:data0};
if(vErrors === null){
vErrors = [err9];
}
else {
vErrors.push(err9);
}
errors++;
}
else {
errors = _errs6;
if(vErrors !== null){
if(_errs6){
vErrors.length = _errs6;
}
else {
vErrors = null;
}
}
}
}
}
else {
const err10 = {instancePath,schemaPath:"#/oneOf/1/type",keyword:"type",params:{type: "array"},message:"must be array",schema:schema33.oneOf[1].type,parentSchema:schema33.oneOf[1],data};
if(vErrors === null){
vErrors = [err10];
}
else {
vErrors.push(err10);
}
errors++;
}
var _valid0 = _errs3 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 1];
}
else {
if(_valid0){
valid0 = true;
passing0 = 1;
var items1 = true;
}
}
if(!valid0){
const err11 = {instancePath,schemaPath:"#/oneOf",keyword:"oneOf",params:{passingSchemas: passing0},message:"must match exactly one schema in oneOf",schema:schema33.oneOf,parentSchema:schema33,data};
if(vErrors === null){
vErrors = [err11];
}
else {
vErrors.push(err11);
}
errors++;
}
else {
errors = _errs0;
if(vErrors !== null){
if(_errs0){
vErrors.length = _errs0;
}
else {
vErrors = null;
}
}
}
validate100.errors = vErrors;
evaluated0.items = items1;
return errors === 0;
}
validate100.evaluated = {"dynamicProps":false,"dynamicItems":true};

const pattern16 = new RegExp("^(never|(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+))$", "u");
const pattern19 = new RegExp("^\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)/s$", "u");
const pattern20 = new RegExp("^[+-]?(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)$", "u");

function validate86(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate86.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
const _errs1 = errors;
let valid0 = false;
let passing0 = null;
const _errs2 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.kill === undefined){
const err0 = {instancePath,schemaPath:"#/oneOf/0/required",keyword:"required",params:{missingProperty: "kill"},message:"must have required property '"+"kill"+"'",schema:schema29.oneOf[0].required,parentSchema:schema29.oneOf[0],data};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
var _valid0 = _errs2 === errors;
if(_valid0){
valid0 = true;
passing0 = 0;
}
const _errs3 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.pause === undefined){
const err1 = {instancePath,schemaPath:"#/oneOf/1/required",keyword:"required",params:{missingProperty: "pause"},message:"must have required property '"+"pause"+"'",schema:schema29.oneOf[1].required,parentSchema:schema29.oneOf[1],data};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
var _valid0 = _errs3 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 1];
}
else {
if(_valid0){
valid0 = true;
passing0 = 1;
}
const _errs4 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.restart === undefined){
const err2 = {instancePath,schemaPath:"#/oneOf/2/required",keyword:"required",params:{missingProperty: "restart"},message:"must have required property '"+"restart"+"'",schema:schema29.oneOf[2].required,parentSchema:schema29.oneOf[2],data};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
}
var _valid0 = _errs4 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 2];
}
else {
if(_valid0){
valid0 = true;
passing0 = 2;
}
const _errs5 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.upgrade === undefined){
const err3 = {instancePath,schemaPath:"#/oneOf/3/required",keyword:"required",params:{missingProperty: "upgrade"},message:"must have required property '"+"upgrade"+"'",schema:schema29.oneOf[3].required,parentSchema:schema29.oneOf[3],data};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
}
var _valid0 = _errs5 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 3];
}
else {
if(_valid0){
valid0 = true;
passing0 = 3;
}
const _errs6 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.partition === undefined){
const err4 = {instancePath,schemaPath:"#/oneOf/4/required",keyword:"required",params:{missingProperty: "partition"},message:"must have required property '"+"partition"+"'",schema:schema29.oneOf[4].required,parentSchema:schema29.oneOf[4],data};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
}
var _valid0 = _errs6 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 4];
}
else {
if(_valid0){
valid0 = true;
passing0 = 4;
}
const _errs7 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.latency === undefined){
const err5 = {instancePath,schemaPath:"#/oneOf/5/required",keyword:"required",params:{missingProperty: "latency"},message:"must have required property '"+"latency"+"'",schema:schema29.oneOf[5].required,parentSchema:schema29.oneOf[5],data};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
}
var _valid0 = _errs7 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 5];
}
else {
if(_valid0){
valid0 = true;
passing0 = 5;
}
const _errs8 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.bandwidth === undefined){
const err6 = {instancePath,schemaPath:"#/oneOf/6/required",keyword:"required",params:{missingProperty: "bandwidth"},message:"must have required property '"+"bandwidth"+"'",schema:schema29.oneOf[6].required,parentSchema:schema29.oneOf[6],data};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
}
var _valid0 = _errs8 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 6];
}
else {
if(_valid0){
valid0 = true;
passing0 = 6;
}
const _errs9 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.reset === undefined){
const err7 = {instancePath,schemaPath:"#/oneOf/7/required",keyword:"required",params:{missingProperty: "reset"},message:"must have required property '"+"reset"+"'",schema:schema29.oneOf[7].required,parentSchema:schema29.oneOf[7],data};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
}
}
var _valid0 = _errs9 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 7];
}
else {
if(_valid0){
valid0 = true;
passing0 = 7;
}
const _errs10 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.stall === undefined){
const err8 = {instancePath,schemaPath:"#/oneOf/8/required",keyword:"required",params:{missingProperty: "stall"},message:"must have required property '"+"stall"+"'",schema:schema29.oneOf[8].required,parentSchema:schema29.oneOf[8],data};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
}
}
var _valid0 = _errs10 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 8];
}
else {
if(_valid0){
valid0 = true;
passing0 = 8;
}
const _errs11 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.packet_loss === undefined){
const err9 = {instancePath,schemaPath:"#/oneOf/9/required",keyword:"required",params:{missingProperty: "packet_loss"},message:"must have required property '"+"packet_loss"+"'",schema:schema29.oneOf[9].required,parentSchema:schema29.oneOf[9],data};
if(vErrors === null){
vErrors = [err9];
}
else {
vErrors.push(err9);
}
errors++;
}
}
var _valid0 = _errs11 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 9];
}
else {
if(_valid0){
valid0 = true;
passing0 = 9;
}
const _errs12 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.message_loss === undefined){
const err10 = {instancePath,schemaPath:"#/oneOf/10/required",keyword:"required",params:{missingProperty: "message_loss"},message:"must have required property '"+"message_loss"+"'",schema:schema29.oneOf[10].required,parentSchema:schema29.oneOf[10],data};
if(vErrors === null){
vErrors = [err10];
}
else {
vErrors.push(err10);
}
errors++;
}
}
var _valid0 = _errs12 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 10];
}
else {
if(_valid0){
valid0 = true;
passing0 = 10;
}
const _errs13 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.message_duplication === undefined){
const err11 = {instancePath,schemaPath:"#/oneOf/11/required",keyword:"required",params:{missingProperty: "message_duplication"},message:"must have required property '"+"message_duplication"+"'",schema:schema29.oneOf[11].required,parentSchema:schema29.oneOf[11],data};
if(vErrors === null){
vErrors = [err11];
}
else {
vErrors.push(err11);
}
errors++;
}
}
var _valid0 = _errs13 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 11];
}
else {
if(_valid0){
valid0 = true;
passing0 = 11;
}
const _errs14 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.message_reordering === undefined){
const err12 = {instancePath,schemaPath:"#/oneOf/12/required",keyword:"required",params:{missingProperty: "message_reordering"},message:"must have required property '"+"message_reordering"+"'",schema:schema29.oneOf[12].required,parentSchema:schema29.oneOf[12],data};
if(vErrors === null){
vErrors = [err12];
}
else {
vErrors.push(err12);
}
errors++;
}
}
var _valid0 = _errs14 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 12];
}
else {
if(_valid0){
valid0 = true;
passing0 = 12;
}
const _errs15 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.disk_full === undefined){
const err13 = {instancePath,schemaPath:"#/oneOf/13/required",keyword:"required",params:{missingProperty: "disk_full"},message:"must have required property '"+"disk_full"+"'",schema:schema29.oneOf[13].required,parentSchema:schema29.oneOf[13],data};
if(vErrors === null){
vErrors = [err13];
}
else {
vErrors.push(err13);
}
errors++;
}
}
var _valid0 = _errs15 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 13];
}
else {
if(_valid0){
valid0 = true;
passing0 = 13;
}
const _errs16 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.disk_stall === undefined){
const err14 = {instancePath,schemaPath:"#/oneOf/14/required",keyword:"required",params:{missingProperty: "disk_stall"},message:"must have required property '"+"disk_stall"+"'",schema:schema29.oneOf[14].required,parentSchema:schema29.oneOf[14],data};
if(vErrors === null){
vErrors = [err14];
}
else {
vErrors.push(err14);
}
errors++;
}
}
var _valid0 = _errs16 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 14];
}
else {
if(_valid0){
valid0 = true;
passing0 = 14;
}
const _errs17 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.power_failure === undefined){
const err15 = {instancePath,schemaPath:"#/oneOf/15/required",keyword:"required",params:{missingProperty: "power_failure"},message:"must have required property '"+"power_failure"+"'",schema:schema29.oneOf[15].required,parentSchema:schema29.oneOf[15],data};
if(vErrors === null){
vErrors = [err15];
}
else {
vErrors.push(err15);
}
errors++;
}
}
var _valid0 = _errs17 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 15];
}
else {
if(_valid0){
valid0 = true;
passing0 = 15;
}
const _errs18 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.corrupt_file === undefined){
const err16 = {instancePath,schemaPath:"#/oneOf/16/required",keyword:"required",params:{missingProperty: "corrupt_file"},message:"must have required property '"+"corrupt_file"+"'",schema:schema29.oneOf[16].required,parentSchema:schema29.oneOf[16],data};
if(vErrors === null){
vErrors = [err16];
}
else {
vErrors.push(err16);
}
errors++;
}
}
var _valid0 = _errs18 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 16];
}
else {
if(_valid0){
valid0 = true;
passing0 = 16;
}
const _errs19 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.slow_fsync === undefined){
const err17 = {instancePath,schemaPath:"#/oneOf/17/required",keyword:"required",params:{missingProperty: "slow_fsync"},message:"must have required property '"+"slow_fsync"+"'",schema:schema29.oneOf[17].required,parentSchema:schema29.oneOf[17],data};
if(vErrors === null){
vErrors = [err17];
}
else {
vErrors.push(err17);
}
errors++;
}
}
var _valid0 = _errs19 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 17];
}
else {
if(_valid0){
valid0 = true;
passing0 = 17;
}
const _errs20 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.lying_fsync === undefined){
const err18 = {instancePath,schemaPath:"#/oneOf/18/required",keyword:"required",params:{missingProperty: "lying_fsync"},message:"must have required property '"+"lying_fsync"+"'",schema:schema29.oneOf[18].required,parentSchema:schema29.oneOf[18],data};
if(vErrors === null){
vErrors = [err18];
}
else {
vErrors.push(err18);
}
errors++;
}
}
var _valid0 = _errs20 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 18];
}
else {
if(_valid0){
valid0 = true;
passing0 = 18;
}
const _errs21 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.torn_write === undefined){
const err19 = {instancePath,schemaPath:"#/oneOf/19/required",keyword:"required",params:{missingProperty: "torn_write"},message:"must have required property '"+"torn_write"+"'",schema:schema29.oneOf[19].required,parentSchema:schema29.oneOf[19],data};
if(vErrors === null){
vErrors = [err19];
}
else {
vErrors.push(err19);
}
errors++;
}
}
var _valid0 = _errs21 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 19];
}
else {
if(_valid0){
valid0 = true;
passing0 = 19;
}
const _errs22 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.flipped_bit === undefined){
const err20 = {instancePath,schemaPath:"#/oneOf/20/required",keyword:"required",params:{missingProperty: "flipped_bit"},message:"must have required property '"+"flipped_bit"+"'",schema:schema29.oneOf[20].required,parentSchema:schema29.oneOf[20],data};
if(vErrors === null){
vErrors = [err20];
}
else {
vErrors.push(err20);
}
errors++;
}
}
var _valid0 = _errs22 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 20];
}
else {
if(_valid0){
valid0 = true;
passing0 = 20;
}
const _errs23 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.clock_skew === undefined){
const err21 = {instancePath,schemaPath:"#/oneOf/21/required",keyword:"required",params:{missingProperty: "clock_skew"},message:"must have required property '"+"clock_skew"+"'",schema:schema29.oneOf[21].required,parentSchema:schema29.oneOf[21],data};
if(vErrors === null){
vErrors = [err21];
}
else {
vErrors.push(err21);
}
errors++;
}
}
var _valid0 = _errs23 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 21];
}
else {
if(_valid0){
valid0 = true;
passing0 = 21;
}
const _errs24 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.misbehave === undefined){
const err22 = {instancePath,schemaPath:"#/oneOf/22/required",keyword:"required",params:{missingProperty: "misbehave"},message:"must have required property '"+"misbehave"+"'",schema:schema29.oneOf[22].required,parentSchema:schema29.oneOf[22],data};
if(vErrors === null){
vErrors = [err22];
}
else {
vErrors.push(err22);
}
errors++;
}
}
var _valid0 = _errs24 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 22];
}
else {
if(_valid0){
valid0 = true;
passing0 = 22;
}
const _errs25 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.operate === undefined){
const err23 = {instancePath,schemaPath:"#/oneOf/23/required",keyword:"required",params:{missingProperty: "operate"},message:"must have required property '"+"operate"+"'",schema:schema29.oneOf[23].required,parentSchema:schema29.oneOf[23],data};
if(vErrors === null){
vErrors = [err23];
}
else {
vErrors.push(err23);
}
errors++;
}
}
var _valid0 = _errs25 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 23];
}
else {
if(_valid0){
valid0 = true;
passing0 = 23;
}
const _errs26 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.silence === undefined){
const err24 = {instancePath,schemaPath:"#/oneOf/24/required",keyword:"required",params:{missingProperty: "silence"},message:"must have required property '"+"silence"+"'",schema:schema29.oneOf[24].required,parentSchema:schema29.oneOf[24],data};
if(vErrors === null){
vErrors = [err24];
}
else {
vErrors.push(err24);
}
errors++;
}
}
var _valid0 = _errs26 === errors;
if(_valid0 && valid0){
valid0 = false;
passing0 = [passing0, 24];
}
else {
if(_valid0){
valid0 = true;
passing0 = 24;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
if(!valid0){
const err25 = {instancePath,schemaPath:"#/oneOf",keyword:"oneOf",params:{passingSchemas: passing0},message:"must match exactly one schema in oneOf",schema:schema29.oneOf,parentSchema:schema29,data};
if(vErrors === null){
vErrors = [err25];
}
else {
vErrors.push(err25);
}
errors++;
}
else {
errors = _errs1;
if(vErrors !== null){
if(_errs1){
vErrors.length = _errs1;
}
else {
vErrors = null;
}
}
}
const _errs28 = errors;
let valid2 = true;
const _errs29 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.after === undefined) && (missing0 = "after")){
const err26 = {};
if(vErrors === null){
vErrors = [err26];
}
else {
vErrors.push(err26);
}
errors++;
}
}
var _valid1 = _errs29 === errors;
errors = _errs28;
if(vErrors !== null){
if(_errs28){
vErrors.length = _errs28;
}
else {
vErrors = null;
}
}
if(!_valid1){
const _errs30 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.at === undefined){
const err27 = {instancePath,schemaPath:"#/allOf/0/else/required",keyword:"required",params:{missingProperty: "at"},message:"must have required property '"+"at"+"'",schema:schema29.allOf[0].else.required,parentSchema:schema29.allOf[0].else,data};
if(vErrors === null){
vErrors = [err27];
}
else {
vErrors.push(err27);
}
errors++;
}
}
var _valid1 = _errs30 === errors;
valid2 = _valid1;
}
if(!valid2){
const err28 = {instancePath,schemaPath:"#/allOf/0/if",keyword:"if",params:{failingKeyword: "else"},message:"must match \"else\" schema",schema:schema29.allOf[0].if,parentSchema:schema29.allOf[0],data};
if(vErrors === null){
vErrors = [err28];
}
else {
vErrors.push(err28);
}
errors++;
}
const _errs32 = errors;
let valid3 = true;
const _errs33 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
let missing1;
if((data.operate === undefined) && (missing1 = "operate")){
const err29 = {};
if(vErrors === null){
vErrors = [err29];
}
else {
vErrors.push(err29);
}
errors++;
}
}
var _valid2 = _errs33 === errors;
errors = _errs32;
if(vErrors !== null){
if(_errs32){
vErrors.length = _errs32;
}
else {
vErrors = null;
}
}
if(!_valid2){
const _errs34 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.heal_after === undefined){
const err30 = {instancePath,schemaPath:"#/allOf/1/else/required",keyword:"required",params:{missingProperty: "heal_after"},message:"must have required property '"+"heal_after"+"'",schema:schema29.allOf[1].else.required,parentSchema:schema29.allOf[1].else,data};
if(vErrors === null){
vErrors = [err30];
}
else {
vErrors.push(err30);
}
errors++;
}
}
var _valid2 = _errs34 === errors;
valid3 = _valid2;
}
if(!valid3){
const err31 = {instancePath,schemaPath:"#/allOf/1/if",keyword:"if",params:{failingKeyword: "else"},message:"must match \"else\" schema",schema:schema29.allOf[1].if,parentSchema:schema29.allOf[1],data};
if(vErrors === null){
vErrors = [err31];
}
else {
vErrors.push(err31);
}
errors++;
}
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.name === undefined){
const err32 = {instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: "name"},message:"must have required property '"+"name"+"'",schema:schema29.required,parentSchema:schema29,data};
if(vErrors === null){
vErrors = [err32];
}
else {
vErrors.push(err32);
}
errors++;
}
for(const key0 in data){
if(!(func1.call(schema29.properties, key0))){
const err33 = {instancePath,schemaPath:"#/additionalProperties",keyword:"additionalProperties",params:{additionalProperty: key0},message:"must NOT have additional properties",schema:false,parentSchema:schema29,data};
if(vErrors === null){
vErrors = [err33];
}
else {
vErrors.push(err33);
}
errors++;
}
}
if(data.name !== undefined){
if(!(validate87(data.name, {instancePath:instancePath+"/name",parentData:data,parentDataProperty:"name",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate87.errors : vErrors.concat(validate87.errors);
errors = vErrors.length;
}
}
if(data.at !== undefined){
if(!(validate74(data.at, {instancePath:instancePath+"/at",parentData:data,parentDataProperty:"at",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data.after !== undefined){
if(!(validate87(data.after, {instancePath:instancePath+"/after",parentData:data,parentDataProperty:"after",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate87.errors : vErrors.concat(validate87.errors);
errors = vErrors.length;
}
}
if(data.wait !== undefined){
if(!(validate74(data.wait, {instancePath:instancePath+"/wait",parentData:data,parentDataProperty:"wait",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data.heal_after !== undefined){
let data4 = data.heal_after;
if(typeof data4 === "string"){
if(!pattern16.test(data4)){
const err34 = {instancePath:instancePath+"/heal_after",schemaPath:"#/properties/heal_after/pattern",keyword:"pattern",params:{pattern: "^(never|(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+))$"},message:"must match pattern \""+"^(never|(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+))$"+"\"",schema:"^(never|(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+))$",parentSchema:schema29.properties.heal_after,data:data4};
if(vErrors === null){
vErrors = [err34];
}
else {
vErrors.push(err34);
}
errors++;
}
}
else {
const err35 = {instancePath:instancePath+"/heal_after",schemaPath:"#/properties/heal_after/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema29.properties.heal_after.type,parentSchema:schema29.properties.heal_after,data:data4};
if(vErrors === null){
vErrors = [err35];
}
else {
vErrors.push(err35);
}
errors++;
}
}
if(data.every !== undefined){
if(!(validate74(data.every, {instancePath:instancePath+"/every",parentData:data,parentDataProperty:"every",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data.count !== undefined){
if(!(validate93(data.count, {instancePath:instancePath+"/count",parentData:data,parentDataProperty:"count",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate93.errors : vErrors.concat(validate93.errors);
errors = vErrors.length;
}
}
if(data.kill !== undefined){
if(!(validate95(data.kill, {instancePath:instancePath+"/kill",parentData:data,parentDataProperty:"kill",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.pause !== undefined){
if(!(validate95(data.pause, {instancePath:instancePath+"/pause",parentData:data,parentDataProperty:"pause",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.restart !== undefined){
if(!(validate95(data.restart, {instancePath:instancePath+"/restart",parentData:data,parentDataProperty:"restart",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.upgrade !== undefined){
if(!(validate95(data.upgrade, {instancePath:instancePath+"/upgrade",parentData:data,parentDataProperty:"upgrade",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.partition !== undefined){
if(!(validate100(data.partition, {instancePath:instancePath+"/partition",parentData:data,parentDataProperty:"partition",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate100.errors : vErrors.concat(validate100.errors);
errors = vErrors.length;
}
}
if(data.latency !== undefined){
if(!(validate100(data.latency, {instancePath:instancePath+"/latency",parentData:data,parentDataProperty:"latency",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate100.errors : vErrors.concat(validate100.errors);
errors = vErrors.length;
}
}
if(data.bandwidth !== undefined){
if(!(validate95(data.bandwidth, {instancePath:instancePath+"/bandwidth",parentData:data,parentDataProperty:"bandwidth",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.reset !== undefined){
if(!(validate95(data.reset, {instancePath:instancePath+"/reset",parentData:data,parentDataProperty:"reset",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.stall !== undefined){
if(!(validate95(data.stall, {instancePath:instancePath+"/stall",parentData:data,parentDataProperty:"stall",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.packet_loss !== undefined){
if(!(validate95(data.packet_loss, {instancePath:instancePath+"/packet_loss",parentData:data,parentDataProperty:"packet_loss",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.message_loss !== undefined){
if(!(validate95(data.message_loss, {instancePath:instancePath+"/message_loss",parentData:data,parentDataProperty:"message_loss",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.message_duplication !== undefined){
if(!(validate95(data.message_duplication, {instancePath:instancePath+"/message_duplication",parentData:data,parentDataProperty:"message_duplication",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.message_reordering !== undefined){
if(!(validate95(data.message_reordering, {instancePath:instancePath+"/message_reordering",parentData:data,parentDataProperty:"message_reordering",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.disk_full !== undefined){
if(!(validate95(data.disk_full, {instancePath:instancePath+"/disk_full",parentData:data,parentDataProperty:"disk_full",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.disk_stall !== undefined){
if(!(validate95(data.disk_stall, {instancePath:instancePath+"/disk_stall",parentData:data,parentDataProperty:"disk_stall",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.power_failure !== undefined){
if(!(validate95(data.power_failure, {instancePath:instancePath+"/power_failure",parentData:data,parentDataProperty:"power_failure",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.corrupt_file !== undefined){
if(!(validate95(data.corrupt_file, {instancePath:instancePath+"/corrupt_file",parentData:data,parentDataProperty:"corrupt_file",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.slow_fsync !== undefined){
if(!(validate95(data.slow_fsync, {instancePath:instancePath+"/slow_fsync",parentData:data,parentDataProperty:"slow_fsync",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.lying_fsync !== undefined){
if(!(validate95(data.lying_fsync, {instancePath:instancePath+"/lying_fsync",parentData:data,parentDataProperty:"lying_fsync",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.torn_write !== undefined){
if(!(validate95(data.torn_write, {instancePath:instancePath+"/torn_write",parentData:data,parentDataProperty:"torn_write",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.flipped_bit !== undefined){
if(!(validate95(data.flipped_bit, {instancePath:instancePath+"/flipped_bit",parentData:data,parentDataProperty:"flipped_bit",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.clock_skew !== undefined){
if(!(validate95(data.clock_skew, {instancePath:instancePath+"/clock_skew",parentData:data,parentDataProperty:"clock_skew",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.misbehave !== undefined){
if(!(validate95(data.misbehave, {instancePath:instancePath+"/misbehave",parentData:data,parentDataProperty:"misbehave",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.operate !== undefined){
if(!(validate95(data.operate, {instancePath:instancePath+"/operate",parentData:data,parentDataProperty:"operate",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.silence !== undefined){
if(!(validate95(data.silence, {instancePath:instancePath+"/silence",parentData:data,parentDataProperty:"silence",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate95.errors : vErrors.concat(validate95.errors);
errors = vErrors.length;
}
}
if(data.direction !== undefined){
let data32 = data.direction;
if(!(((data32 === "both") || (data32 === "in")) || (data32 === "out"))){
const err36 = {instancePath:instancePath+"/direction",schemaPath:"#/properties/direction/enum",keyword:"enum",params:{allowedValues: schema29.properties.direction.enum},message:"must be equal to one of the allowed values",schema:schema29.properties.direction.enum,parentSchema:schema29.properties.direction,data:data32};
if(vErrors === null){
vErrors = [err36];
}
else {
vErrors.push(err36);
}
errors++;
}
}
if(data.delay !== undefined){
if(!(validate74(data.delay, {instancePath:instancePath+"/delay",parentData:data,parentDataProperty:"delay",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data.jitter !== undefined){
if(!(validate74(data.jitter, {instancePath:instancePath+"/jitter",parentData:data,parentDataProperty:"jitter",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data.rate !== undefined){
let data35 = data.rate;
const _errs73 = errors;
let valid5 = false;
let passing1 = null;
const _errs74 = errors;
if(typeof data35 === "string"){
if(!pattern19.test(data35)){
const err37 = {instancePath:instancePath+"/rate",schemaPath:"#/properties/rate/oneOf/0/pattern",keyword:"pattern",params:{pattern: "^\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)/s$"},message:"must match pattern \""+"^\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)/s$"+"\"",schema:"^\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)/s$",parentSchema:schema29.properties.rate.oneOf[0],data:data35};
if(vErrors === null){
vErrors = [err37];
}
else {
vErrors.push(err37);
}
errors++;
}
}
else {
const err38 = {instancePath:instancePath+"/rate",schemaPath:"#/properties/rate/oneOf/0/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema29.properties.rate.oneOf[0].type,parentSchema:schema29.properties.rate.oneOf[0],data:data35};
if(vErrors === null){
vErrors = [err38];
}
else {
vErrors.push(err38);
}
errors++;
}
var _valid3 = _errs74 === errors;
if(_valid3){
valid5 = true;
passing1 = 0;
}
const _errs76 = errors;
if((typeof data35 == "number") && (isFinite(data35))){
if(data35 <= 0 || isNaN(data35)){
const err39 = {instancePath:instancePath+"/rate",schemaPath:"#/properties/rate/oneOf/1/exclusiveMinimum",keyword:"exclusiveMinimum",params:{comparison: ">", limit: 0},message:"must be > 0",schema:0,parentSchema:schema29.properties.rate.oneOf[1],data:data35};
if(vErrors === null){
vErrors = [err39];
}
else {
vErrors.push(err39);
}
errors++;
}
}
else {
const err40 = {instancePath:instancePath+"/rate",schemaPath:"#/properties/rate/oneOf/1/type",keyword:"type",params:{type: "number"},message:"must be number",schema:schema29.properties.rate.oneOf[1].type,parentSchema:schema29.properties.rate.oneOf[1],data:data35};
if(vErrors === null){
vErrors = [err40];
}
else {
vErrors.push(err40);
}
errors++;
}
var _valid3 = _errs76 === errors;
if(_valid3 && valid5){
valid5 = false;
passing1 = [passing1, 1];
}
else {
if(_valid3){
valid5 = true;
passing1 = 1;
}
}
if(!valid5){
const err41 = {instancePath:instancePath+"/rate",schemaPath:"#/properties/rate/oneOf",keyword:"oneOf",params:{passingSchemas: passing1},message:"must match exactly one schema in oneOf",schema:schema29.properties.rate.oneOf,parentSchema:schema29.properties.rate,data:data35};
if(vErrors === null){
vErrors = [err41];
}
else {
vErrors.push(err41);
}
errors++;
}
else {
errors = _errs73;
if(vErrors !== null){
if(_errs73){
vErrors.length = _errs73;
}
else {
vErrors = null;
}
}
}
}
if(data.probability !== undefined){
if(!(validate58(data.probability, {instancePath:instancePath+"/probability",parentData:data,parentDataProperty:"probability",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate58.errors : vErrors.concat(validate58.errors);
errors = vErrors.length;
}
}
if(data.offset !== undefined){
let data37 = data.offset;
if(typeof data37 === "string"){
if(!pattern20.test(data37)){
const err42 = {instancePath:instancePath+"/offset",schemaPath:"#/properties/offset/pattern",keyword:"pattern",params:{pattern: "^[+-]?(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)$"},message:"must match pattern \""+"^[+-]?(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)$"+"\"",schema:"^[+-]?(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)$",parentSchema:schema29.properties.offset,data:data37};
if(vErrors === null){
vErrors = [err42];
}
else {
vErrors.push(err42);
}
errors++;
}
}
else {
const err43 = {instancePath:instancePath+"/offset",schemaPath:"#/properties/offset/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema29.properties.offset.type,parentSchema:schema29.properties.offset,data:data37};
if(vErrors === null){
vErrors = [err43];
}
else {
vErrors.push(err43);
}
errors++;
}
}
if(data.as !== undefined){
let data38 = data.as;
if(typeof data38 === "string"){
if(func2(data38) < 1){
const err44 = {instancePath:instancePath+"/as",schemaPath:"#/properties/as/minLength",keyword:"minLength",params:{limit: 1},message:"must NOT have fewer than 1 characters",schema:1,parentSchema:schema29.properties.as,data:data38};
if(vErrors === null){
vErrors = [err44];
}
else {
vErrors.push(err44);
}
errors++;
}
}
else {
const err45 = {instancePath:instancePath+"/as",schemaPath:"#/properties/as/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema29.properties.as.type,parentSchema:schema29.properties.as,data:data38};
if(vErrors === null){
vErrors = [err45];
}
else {
vErrors.push(err45);
}
errors++;
}
}
if(data.file !== undefined){
let data39 = data.file;
if(typeof data39 === "string"){
if(func2(data39) < 1){
const err46 = {instancePath:instancePath+"/file",schemaPath:"#/properties/file/minLength",keyword:"minLength",params:{limit: 1},message:"must NOT have fewer than 1 characters",schema:1,parentSchema:schema29.properties.file,data:data39};
if(vErrors === null){
vErrors = [err46];
}
else {
vErrors.push(err46);
}
errors++;
}
}
else {
const err47 = {instancePath:instancePath+"/file",schemaPath:"#/properties/file/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema29.properties.file.type,parentSchema:schema29.properties.file,data:data39};
if(vErrors === null){
vErrors = [err47];
}
else {
vErrors.push(err47);
}
errors++;
}
}
if(data.share !== undefined){
if(!(validate58(data.share, {instancePath:instancePath+"/share",parentData:data,parentDataProperty:"share",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate58.errors : vErrors.concat(validate58.errors);
errors = vErrors.length;
}
}
if(data.objectives !== undefined){
let data41 = data.objectives;
if(data41 && typeof data41 == "object" && !Array.isArray(data41)){
for(const key1 in data41){
let data42 = data41[key1];
const _errs90 = errors;
let valid7 = true;
const _errs91 = errors;
if("none" !== data42){
const err48 = {};
if(vErrors === null){
vErrors = [err48];
}
else {
vErrors.push(err48);
}
errors++;
}
var _valid4 = _errs91 === errors;
errors = _errs90;
if(vErrors !== null){
if(_errs90){
vErrors.length = _errs90;
}
else {
vErrors = null;
}
}
if(!_valid4){
const _errs92 = errors;
if(!(validate84(data42, {instancePath:instancePath+"/objectives/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),parentData:data41,parentDataProperty:key1,rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate84.errors : vErrors.concat(validate84.errors);
errors = vErrors.length;
}
var _valid4 = _errs92 === errors;
valid7 = _valid4;
}
if(!valid7){
const err49 = {instancePath:instancePath+"/objectives/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"#/properties/objectives/additionalProperties/if",keyword:"if",params:{failingKeyword: "else"},message:"must match \"else\" schema",schema:schema29.properties.objectives.additionalProperties.if,parentSchema:schema29.properties.objectives.additionalProperties,data:data42};
if(vErrors === null){
vErrors = [err49];
}
else {
vErrors.push(err49);
}
errors++;
}
}
}
else {
const err50 = {instancePath:instancePath+"/objectives",schemaPath:"#/properties/objectives/type",keyword:"type",params:{type: "object"},message:"must be object",schema:schema29.properties.objectives.type,parentSchema:schema29.properties.objectives,data:data41};
if(vErrors === null){
vErrors = [err50];
}
else {
vErrors.push(err50);
}
errors++;
}
}
}
else {
const err51 = {instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object",schema:schema29.type,parentSchema:schema29,data};
if(vErrors === null){
vErrors = [err51];
}
else {
vErrors.push(err51);
}
errors++;
}
validate86.errors = vErrors;
return errors === 0;
}
validate86.evaluated = {"props":true,"dynamicProps":false,"dynamicItems":false};

const schema34 = {"type":"object","additionalProperties":false,"required":["alert"],"if":{"required":["not_judged"]},"then":{"maxProperties":2,"errorMessage":"nothing but `alert` and `not_judged`"},"else":{"required":["expect"]},"properties":{"alert":{"description":"An alerting rule of the system or a shared one. With version 2 also `others`: all that have no criterion.","type":"string","minLength":1},"expect":{"enum":["silent","firing"]},"not_judged":{"description":"With version 2: the alert may fire, for this reason.","type":"string","minLength":1,"errorMessage":"the reason why the alert is not judged"},"during":{"description":"Inside the window of this fault.","$ref":"#/$defs/faultName"},"outside":{"description":"Firing is allowed inside the window of any fault (`faults`), or of the fault with this name.","$ref":"#/$defs/faultName"},"within":{"description":"Must fire so soon after the injection.","$ref":"#/$defs/duration"},"stretch":{"description":"Judged as if the run had lasted this many times as long: for rules whose windows are minutes, hours or days. `auto` chooses a factor for each rule.","if":{"const":"auto"},"else":{"type":"integer","minimum":2,"maximum":100000,"errorMessage":"auto, or a whole factor from 2 to 100000"}}}};

function validate128(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate128.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
const _errs1 = errors;
let valid0 = true;
const _errs2 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.not_judged === undefined) && (missing0 = "not_judged")){
const err0 = {};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
var _valid0 = _errs2 === errors;
errors = _errs1;
if(vErrors !== null){
if(_errs1){
vErrors.length = _errs1;
}
else {
vErrors = null;
}
}
let ifClause0;
if(_valid0){
const _errs3 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(Object.keys(data).length > 2){
const err1 = {instancePath,schemaPath:"#/then/maxProperties",keyword:"maxProperties",params:{limit: 2},message:"must NOT have more than 2 properties",schema:2,parentSchema:schema34.then,data};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
var _valid0 = _errs3 === errors;
valid0 = _valid0;
ifClause0 = "then";
}
else {
const _errs4 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.expect === undefined){
const err2 = {instancePath,schemaPath:"#/else/required",keyword:"required",params:{missingProperty: "expect"},message:"must have required property '"+"expect"+"'",schema:schema34.else.required,parentSchema:schema34.else,data};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
}
var _valid0 = _errs4 === errors;
valid0 = _valid0;
ifClause0 = "else";
}
if(!valid0){
const err3 = {instancePath,schemaPath:"#/if",keyword:"if",params:{failingKeyword: ifClause0},message:"must match \""+ifClause0+"\" schema",schema:schema34.if,parentSchema:schema34,data};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.alert === undefined){
const err4 = {instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: "alert"},message:"must have required property '"+"alert"+"'",schema:schema34.required,parentSchema:schema34,data};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
for(const key0 in data){
if(!(((((((key0 === "alert") || (key0 === "expect")) || (key0 === "not_judged")) || (key0 === "during")) || (key0 === "outside")) || (key0 === "within")) || (key0 === "stretch"))){
const err5 = {instancePath,schemaPath:"#/additionalProperties",keyword:"additionalProperties",params:{additionalProperty: key0},message:"must NOT have additional properties",schema:false,parentSchema:schema34,data};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
}
if(data.alert !== undefined){
let data0 = data.alert;
if(typeof data0 === "string"){
if(func2(data0) < 1){
const err6 = {instancePath:instancePath+"/alert",schemaPath:"#/properties/alert/minLength",keyword:"minLength",params:{limit: 1},message:"must NOT have fewer than 1 characters",schema:1,parentSchema:schema34.properties.alert,data:data0};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
}
else {
const err7 = {instancePath:instancePath+"/alert",schemaPath:"#/properties/alert/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema34.properties.alert.type,parentSchema:schema34.properties.alert,data:data0};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
}
}
if(data.expect !== undefined){
let data1 = data.expect;
if(!((data1 === "silent") || (data1 === "firing"))){
const err8 = {instancePath:instancePath+"/expect",schemaPath:"#/properties/expect/enum",keyword:"enum",params:{allowedValues: schema34.properties.expect.enum},message:"must be equal to one of the allowed values",schema:schema34.properties.expect.enum,parentSchema:schema34.properties.expect,data:data1};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
}
}
if(data.not_judged !== undefined){
let data2 = data.not_judged;
if(typeof data2 === "string"){
if(func2(data2) < 1){
const err9 = {instancePath:instancePath+"/not_judged",schemaPath:"#/properties/not_judged/minLength",keyword:"minLength",params:{limit: 1},message:"must NOT have fewer than 1 characters",schema:1,parentSchema:schema34.properties.not_judged,data:data2};
if(vErrors === null){
vErrors = [err9];
}
else {
vErrors.push(err9);
}
errors++;
}
}
else {
const err10 = {instancePath:instancePath+"/not_judged",schemaPath:"#/properties/not_judged/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema34.properties.not_judged.type,parentSchema:schema34.properties.not_judged,data:data2};
if(vErrors === null){
vErrors = [err10];
}
else {
vErrors.push(err10);
}
errors++;
}
}
if(data.during !== undefined){
if(!(validate87(data.during, {instancePath:instancePath+"/during",parentData:data,parentDataProperty:"during",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate87.errors : vErrors.concat(validate87.errors);
errors = vErrors.length;
}
}
if(data.outside !== undefined){
if(!(validate87(data.outside, {instancePath:instancePath+"/outside",parentData:data,parentDataProperty:"outside",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate87.errors : vErrors.concat(validate87.errors);
errors = vErrors.length;
}
}
if(data.within !== undefined){
if(!(validate74(data.within, {instancePath:instancePath+"/within",parentData:data,parentDataProperty:"within",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data.stretch !== undefined){
let data6 = data.stretch;
const _errs15 = errors;
let valid2 = true;
const _errs16 = errors;
if("auto" !== data6){
const err11 = {};
if(vErrors === null){
vErrors = [err11];
}
else {
vErrors.push(err11);
}
errors++;
}
var _valid1 = _errs16 === errors;
errors = _errs15;
if(vErrors !== null){
if(_errs15){
vErrors.length = _errs15;
}
else {
vErrors = null;
}
}
if(!_valid1){
const _errs17 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
const err12 = {instancePath:instancePath+"/stretch",schemaPath:"#/properties/stretch/else/type",keyword:"type",params:{type: "integer"},message:"must be integer",schema:schema34.properties.stretch.else.type,parentSchema:schema34.properties.stretch.else,data:data6};
if(vErrors === null){
vErrors = [err12];
}
else {
vErrors.push(err12);
}
errors++;
}
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 > 100000 || isNaN(data6)){
const err13 = {instancePath:instancePath+"/stretch",schemaPath:"#/properties/stretch/else/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100000},message:"must be <= 100000",schema:100000,parentSchema:schema34.properties.stretch.else,data:data6};
if(vErrors === null){
vErrors = [err13];
}
else {
vErrors.push(err13);
}
errors++;
}
if(data6 < 2 || isNaN(data6)){
const err14 = {instancePath:instancePath+"/stretch",schemaPath:"#/properties/stretch/else/minimum",keyword:"minimum",params:{comparison: ">=", limit: 2},message:"must be >= 2",schema:2,parentSchema:schema34.properties.stretch.else,data:data6};
if(vErrors === null){
vErrors = [err14];
}
else {
vErrors.push(err14);
}
errors++;
}
}
var _valid1 = _errs17 === errors;
valid2 = _valid1;
}
if(!valid2){
const err15 = {instancePath:instancePath+"/stretch",schemaPath:"#/properties/stretch/if",keyword:"if",params:{failingKeyword: "else"},message:"must match \"else\" schema",schema:schema34.properties.stretch.if,parentSchema:schema34.properties.stretch,data:data6};
if(vErrors === null){
vErrors = [err15];
}
else {
vErrors.push(err15);
}
errors++;
}
}
}
else {
const err16 = {instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object",schema:schema34.type,parentSchema:schema34,data};
if(vErrors === null){
vErrors = [err16];
}
else {
vErrors.push(err16);
}
errors++;
}
validate128.errors = vErrors;
return errors === 0;
}
validate128.evaluated = {"props":true,"dynamicProps":false,"dynamicItems":false};


function validate52(data, {instancePath="", parentData, parentDataProperty, rootData=data, dynamicAnchors={}}={}){
let vErrors = null;
let errors = 0;
const evaluated0 = validate52.evaluated;
if(evaluated0.dynamicProps){
evaluated0.props = undefined;
}
if(evaluated0.dynamicItems){
evaluated0.items = undefined;
}
const _errs1 = errors;
let valid0 = true;
const _errs2 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.version === undefined) && (missing0 = "version")){
const err0 = {};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
else {
if(data.version !== undefined){
if(2 !== data.version){
const err1 = {};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
}
}
var _valid0 = _errs2 === errors;
errors = _errs1;
if(vErrors !== null){
if(_errs1){
vErrors.length = _errs1;
}
else {
vErrors = null;
}
}
if(!_valid0){
const _errs4 = errors;
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.criteria === undefined){
const err2 = {instancePath,schemaPath:"#/else/required",keyword:"required",params:{missingProperty: "criteria"},message:"must have required property '"+"criteria"+"'",schema:schema19.else.required,parentSchema:schema19.else,data};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
}
var _valid0 = _errs4 === errors;
valid0 = _valid0;
}
if(!valid0){
const err3 = {instancePath,schemaPath:"#/if",keyword:"if",params:{failingKeyword: "else"},message:"must match \"else\" schema",schema:schema19.if,parentSchema:schema19,data};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.settle === undefined){
data.settle = "8s";
}
if(data.version === undefined){
const err4 = {instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: "version"},message:"must have required property '"+"version"+"'",schema:schema19.required,parentSchema:schema19,data};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
if(data.id === undefined){
const err5 = {instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: "id"},message:"must have required property '"+"id"+"'",schema:schema19.required,parentSchema:schema19,data};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
if(data.title === undefined){
const err6 = {instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: "title"},message:"must have required property '"+"title"+"'",schema:schema19.required,parentSchema:schema19,data};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
if(data.system === undefined){
const err7 = {instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: "system"},message:"must have required property '"+"system"+"'",schema:schema19.required,parentSchema:schema19,data};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
}
if(data.load === undefined){
const err8 = {instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: "load"},message:"must have required property '"+"load"+"'",schema:schema19.required,parentSchema:schema19,data};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
}
for(const key0 in data){
if(!(func1.call(schema19.properties, key0))){
const err9 = {instancePath,schemaPath:"#/additionalProperties",keyword:"additionalProperties",params:{additionalProperty: key0},message:"must NOT have additional properties",schema:false,parentSchema:schema19,data};
if(vErrors === null){
vErrors = [err9];
}
else {
vErrors.push(err9);
}
errors++;
}
}
if(data.version !== undefined){
let data1 = data.version;
if(!((data1 === 1) || (data1 === 2))){
const err10 = {instancePath:instancePath+"/version",schemaPath:"#/properties/version/enum",keyword:"enum",params:{allowedValues: schema19.properties.version.enum},message:"must be equal to one of the allowed values",schema:schema19.properties.version.enum,parentSchema:schema19.properties.version,data:data1};
if(vErrors === null){
vErrors = [err10];
}
else {
vErrors.push(err10);
}
errors++;
}
}
if(data.id !== undefined){
let data2 = data.id;
if(typeof data2 === "string"){
if(!pattern3.test(data2)){
const err11 = {instancePath:instancePath+"/id",schemaPath:"#/properties/id/pattern",keyword:"pattern",params:{pattern: "^[A-Za-z0-9][A-Za-z0-9-]{0,63}$"},message:"must match pattern \""+"^[A-Za-z0-9][A-Za-z0-9-]{0,63}$"+"\"",schema:"^[A-Za-z0-9][A-Za-z0-9-]{0,63}$",parentSchema:schema19.properties.id,data:data2};
if(vErrors === null){
vErrors = [err11];
}
else {
vErrors.push(err11);
}
errors++;
}
}
else {
const err12 = {instancePath:instancePath+"/id",schemaPath:"#/properties/id/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema19.properties.id.type,parentSchema:schema19.properties.id,data:data2};
if(vErrors === null){
vErrors = [err12];
}
else {
vErrors.push(err12);
}
errors++;
}
}
if(data.title !== undefined){
let data3 = data.title;
if(typeof data3 === "string"){
if(func2(data3) > 120){
const err13 = {instancePath:instancePath+"/title",schemaPath:"#/properties/title/maxLength",keyword:"maxLength",params:{limit: 120},message:"must NOT have more than 120 characters",schema:120,parentSchema:schema19.properties.title,data:data3};
if(vErrors === null){
vErrors = [err13];
}
else {
vErrors.push(err13);
}
errors++;
}
if(func2(data3) < 1){
const err14 = {instancePath:instancePath+"/title",schemaPath:"#/properties/title/minLength",keyword:"minLength",params:{limit: 1},message:"must NOT have fewer than 1 characters",schema:1,parentSchema:schema19.properties.title,data:data3};
if(vErrors === null){
vErrors = [err14];
}
else {
vErrors.push(err14);
}
errors++;
}
}
else {
const err15 = {instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema19.properties.title.type,parentSchema:schema19.properties.title,data:data3};
if(vErrors === null){
vErrors = [err15];
}
else {
vErrors.push(err15);
}
errors++;
}
}
if(data.system !== undefined){
let data4 = data.system;
if(typeof data4 === "string"){
if(func2(data4) < 1){
const err16 = {instancePath:instancePath+"/system",schemaPath:"#/properties/system/minLength",keyword:"minLength",params:{limit: 1},message:"must NOT have fewer than 1 characters",schema:1,parentSchema:schema19.properties.system,data:data4};
if(vErrors === null){
vErrors = [err16];
}
else {
vErrors.push(err16);
}
errors++;
}
}
else {
const err17 = {instancePath:instancePath+"/system",schemaPath:"#/properties/system/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema19.properties.system.type,parentSchema:schema19.properties.system,data:data4};
if(vErrors === null){
vErrors = [err17];
}
else {
vErrors.push(err17);
}
errors++;
}
}
if(data.nodes !== undefined){
if(!(validate53(data.nodes, {instancePath:instancePath+"/nodes",parentData:data,parentDataProperty:"nodes",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate53.errors : vErrors.concat(validate53.errors);
errors = vErrors.length;
}
}
if(data.host_nodes !== undefined){
if(!(validate53(data.host_nodes, {instancePath:instancePath+"/host_nodes",parentData:data,parentDataProperty:"host_nodes",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate53.errors : vErrors.concat(validate53.errors);
errors = vErrors.length;
}
}
if(data.cores !== undefined){
if(!(validate53(data.cores, {instancePath:instancePath+"/cores",parentData:data,parentDataProperty:"cores",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate53.errors : vErrors.concat(validate53.errors);
errors = vErrors.length;
}
}
if(data.backing !== undefined){
if(!(validate53(data.backing, {instancePath:instancePath+"/backing",parentData:data,parentDataProperty:"backing",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate53.errors : vErrors.concat(validate53.errors);
errors = vErrors.length;
}
}
if(data.parameters !== undefined){
let data9 = data.parameters;
if(data9 && typeof data9 == "object" && !Array.isArray(data9)){
for(const key1 in data9){
let data10 = data9[key1];
const _errs21 = errors;
const _errs22 = errors;
const _errs23 = errors;
let valid5 = false;
const _errs24 = errors;
if(!(data10 && typeof data10 == "object" && !Array.isArray(data10))){
const err18 = {};
if(vErrors === null){
vErrors = [err18];
}
else {
vErrors.push(err18);
}
errors++;
}
var _valid1 = _errs24 === errors;
valid5 = valid5 || _valid1;
const _errs26 = errors;
if(!(Array.isArray(data10))){
const err19 = {};
if(vErrors === null){
vErrors = [err19];
}
else {
vErrors.push(err19);
}
errors++;
}
var _valid1 = _errs26 === errors;
valid5 = valid5 || _valid1;
if(!valid5){
const err20 = {};
if(vErrors === null){
vErrors = [err20];
}
else {
vErrors.push(err20);
}
errors++;
}
else {
errors = _errs23;
if(vErrors !== null){
if(_errs23){
vErrors.length = _errs23;
}
else {
vErrors = null;
}
}
}
var valid4 = _errs22 === errors;
if(valid4){
const err21 = {instancePath:instancePath+"/parameters/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"#/properties/parameters/additionalProperties/not",keyword:"not",params:{},message:"must NOT be valid",schema:schema19.properties.parameters.additionalProperties.not,parentSchema:schema19.properties.parameters.additionalProperties,data:data10};
if(vErrors === null){
vErrors = [err21];
}
else {
vErrors.push(err21);
}
errors++;
}
else {
errors = _errs21;
if(vErrors !== null){
if(_errs21){
vErrors.length = _errs21;
}
else {
vErrors = null;
}
}
}
}
}
else {
const err22 = {instancePath:instancePath+"/parameters",schemaPath:"#/properties/parameters/type",keyword:"type",params:{type: "object"},message:"must be object",schema:schema19.properties.parameters.type,parentSchema:schema19.properties.parameters,data:data9};
if(vErrors === null){
vErrors = [err22];
}
else {
vErrors.push(err22);
}
errors++;
}
}
if(data.start_from !== undefined){
let data11 = data.start_from;
if(!(data11 === "previous")){
const err23 = {instancePath:instancePath+"/start_from",schemaPath:"#/properties/start_from/enum",keyword:"enum",params:{allowedValues: schema19.properties.start_from.enum},message:"must be equal to one of the allowed values",schema:schema19.properties.start_from.enum,parentSchema:schema19.properties.start_from,data:data11};
if(vErrors === null){
vErrors = [err23];
}
else {
vErrors.push(err23);
}
errors++;
}
}
if(data.simulator !== undefined){
let data12 = data.simulator;
if(data12 && typeof data12 == "object" && !Array.isArray(data12)){
for(const key2 in data12){
if(!((((((((key2 === "network") || (key2 === "mode")) || (key2 === "sample")) || (key2 === "cores")) || (key2 === "one_machine")) || (key2 === "cost_factor")) || (key2 === "bandwidth")) || (key2 === "entries"))){
const err24 = {instancePath:instancePath+"/simulator",schemaPath:"#/properties/simulator/additionalProperties",keyword:"additionalProperties",params:{additionalProperty: key2},message:"must NOT have additional properties",schema:false,parentSchema:schema19.properties.simulator,data:data12};
if(vErrors === null){
vErrors = [err24];
}
else {
vErrors.push(err24);
}
errors++;
}
}
if(data12.network !== undefined){
let data13 = data12.network;
if(typeof data13 === "string"){
if(func2(data13) < 1){
const err25 = {instancePath:instancePath+"/simulator/network",schemaPath:"#/properties/simulator/properties/network/minLength",keyword:"minLength",params:{limit: 1},message:"must NOT have fewer than 1 characters",schema:1,parentSchema:schema19.properties.simulator.properties.network,data:data13};
if(vErrors === null){
vErrors = [err25];
}
else {
vErrors.push(err25);
}
errors++;
}
}
else {
const err26 = {instancePath:instancePath+"/simulator/network",schemaPath:"#/properties/simulator/properties/network/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema19.properties.simulator.properties.network.type,parentSchema:schema19.properties.simulator.properties.network,data:data13};
if(vErrors === null){
vErrors = [err26];
}
else {
vErrors.push(err26);
}
errors++;
}
}
if(data12.mode !== undefined){
let data14 = data12.mode;
if(!((data14 === "exact") || (data14 === "scaled"))){
const err27 = {instancePath:instancePath+"/simulator/mode",schemaPath:"#/properties/simulator/properties/mode/enum",keyword:"enum",params:{allowedValues: schema19.properties.simulator.properties.mode.enum},message:"must be equal to one of the allowed values",schema:schema19.properties.simulator.properties.mode.enum,parentSchema:schema19.properties.simulator.properties.mode,data:data14};
if(vErrors === null){
vErrors = [err27];
}
else {
vErrors.push(err27);
}
errors++;
}
}
if(data12.sample !== undefined){
if(!(validate58(data12.sample, {instancePath:instancePath+"/simulator/sample",parentData:data12,parentDataProperty:"sample",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate58.errors : vErrors.concat(validate58.errors);
errors = vErrors.length;
}
}
if(data12.cores !== undefined){
let data16 = data12.cores;
if(!(((typeof data16 == "number") && (!(data16 % 1) && !isNaN(data16))) && (isFinite(data16)))){
const err28 = {instancePath:instancePath+"/simulator/cores",schemaPath:"#/properties/simulator/properties/cores/type",keyword:"type",params:{type: "integer"},message:"must be integer",schema:schema19.properties.simulator.properties.cores.type,parentSchema:schema19.properties.simulator.properties.cores,data:data16};
if(vErrors === null){
vErrors = [err28];
}
else {
vErrors.push(err28);
}
errors++;
}
if((typeof data16 == "number") && (isFinite(data16))){
if(data16 > 1024 || isNaN(data16)){
const err29 = {instancePath:instancePath+"/simulator/cores",schemaPath:"#/properties/simulator/properties/cores/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1024},message:"must be <= 1024",schema:1024,parentSchema:schema19.properties.simulator.properties.cores,data:data16};
if(vErrors === null){
vErrors = [err29];
}
else {
vErrors.push(err29);
}
errors++;
}
if(data16 < 1 || isNaN(data16)){
const err30 = {instancePath:instancePath+"/simulator/cores",schemaPath:"#/properties/simulator/properties/cores/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1",schema:1,parentSchema:schema19.properties.simulator.properties.cores,data:data16};
if(vErrors === null){
vErrors = [err30];
}
else {
vErrors.push(err30);
}
errors++;
}
}
}
if(data12.one_machine !== undefined){
let data17 = data12.one_machine;
if(typeof data17 !== "boolean"){
const err31 = {instancePath:instancePath+"/simulator/one_machine",schemaPath:"#/properties/simulator/properties/one_machine/type",keyword:"type",params:{type: "boolean"},message:"must be boolean",schema:schema19.properties.simulator.properties.one_machine.type,parentSchema:schema19.properties.simulator.properties.one_machine,data:data17};
if(vErrors === null){
vErrors = [err31];
}
else {
vErrors.push(err31);
}
errors++;
}
}
if(data12.cost_factor !== undefined){
let data18 = data12.cost_factor;
if((typeof data18 == "number") && (isFinite(data18))){
if(data18 > 100 || isNaN(data18)){
const err32 = {instancePath:instancePath+"/simulator/cost_factor",schemaPath:"#/properties/simulator/properties/cost_factor/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100},message:"must be <= 100",schema:100,parentSchema:schema19.properties.simulator.properties.cost_factor,data:data18};
if(vErrors === null){
vErrors = [err32];
}
else {
vErrors.push(err32);
}
errors++;
}
if(data18 < 0.1 || isNaN(data18)){
const err33 = {instancePath:instancePath+"/simulator/cost_factor",schemaPath:"#/properties/simulator/properties/cost_factor/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0.1},message:"must be >= 0.1",schema:0.1,parentSchema:schema19.properties.simulator.properties.cost_factor,data:data18};
if(vErrors === null){
vErrors = [err33];
}
else {
vErrors.push(err33);
}
errors++;
}
}
else {
const err34 = {instancePath:instancePath+"/simulator/cost_factor",schemaPath:"#/properties/simulator/properties/cost_factor/type",keyword:"type",params:{type: "number"},message:"must be number",schema:schema19.properties.simulator.properties.cost_factor.type,parentSchema:schema19.properties.simulator.properties.cost_factor,data:data18};
if(vErrors === null){
vErrors = [err34];
}
else {
vErrors.push(err34);
}
errors++;
}
}
if(data12.bandwidth !== undefined){
let data19 = data12.bandwidth;
if(typeof data19 === "string"){
if(!pattern5.test(data19)){
const err35 = {instancePath:instancePath+"/simulator/bandwidth",schemaPath:"#/properties/simulator/properties/bandwidth/pattern",keyword:"pattern",params:{pattern: "^(?=.*[1-9])\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)/s$"},message:"must match pattern \""+"^(?=.*[1-9])\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)/s$"+"\"",schema:"^(?=.*[1-9])\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)/s$",parentSchema:schema19.properties.simulator.properties.bandwidth,data:data19};
if(vErrors === null){
vErrors = [err35];
}
else {
vErrors.push(err35);
}
errors++;
}
}
else {
const err36 = {instancePath:instancePath+"/simulator/bandwidth",schemaPath:"#/properties/simulator/properties/bandwidth/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema19.properties.simulator.properties.bandwidth.type,parentSchema:schema19.properties.simulator.properties.bandwidth,data:data19};
if(vErrors === null){
vErrors = [err36];
}
else {
vErrors.push(err36);
}
errors++;
}
}
if(data12.entries !== undefined){
let data20 = data12.entries;
if(!(((typeof data20 == "number") && (!(data20 % 1) && !isNaN(data20))) && (isFinite(data20)))){
const err37 = {instancePath:instancePath+"/simulator/entries",schemaPath:"#/properties/simulator/properties/entries/type",keyword:"type",params:{type: "integer"},message:"must be integer",schema:schema19.properties.simulator.properties.entries.type,parentSchema:schema19.properties.simulator.properties.entries,data:data20};
if(vErrors === null){
vErrors = [err37];
}
else {
vErrors.push(err37);
}
errors++;
}
if((typeof data20 == "number") && (isFinite(data20))){
if(data20 < 1 || isNaN(data20)){
const err38 = {instancePath:instancePath+"/simulator/entries",schemaPath:"#/properties/simulator/properties/entries/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1",schema:1,parentSchema:schema19.properties.simulator.properties.entries,data:data20};
if(vErrors === null){
vErrors = [err38];
}
else {
vErrors.push(err38);
}
errors++;
}
}
}
}
else {
const err39 = {instancePath:instancePath+"/simulator",schemaPath:"#/properties/simulator/type",keyword:"type",params:{type: "object"},message:"must be object",schema:schema19.properties.simulator.type,parentSchema:schema19.properties.simulator,data:data12};
if(vErrors === null){
vErrors = [err39];
}
else {
vErrors.push(err39);
}
errors++;
}
}
if(data.load !== undefined){
let data21 = data.load;
const _errs49 = errors;
let valid8 = true;
const _errs50 = errors;
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
let missing1;
if((data21.workload === undefined) && (missing1 = "workload")){
const err40 = {};
if(vErrors === null){
vErrors = [err40];
}
else {
vErrors.push(err40);
}
errors++;
}
}
var _valid2 = _errs50 === errors;
errors = _errs49;
if(vErrors !== null){
if(_errs49){
vErrors.length = _errs49;
}
else {
vErrors = null;
}
}
let ifClause0;
if(_valid2){
const _errs51 = errors;
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
if(data21.script !== undefined){
const err41 = {instancePath:instancePath+"/load/script",schemaPath:"#/properties/load/allOf/0/then/properties/script/not",keyword:"not",params:{},message:"must NOT be valid",schema:schema19.properties.load.allOf[0].then.properties.script.not,parentSchema:schema19.properties.load.allOf[0].then.properties.script,data:data21.script};
if(vErrors === null){
vErrors = [err41];
}
else {
vErrors.push(err41);
}
errors++;
}
}
var _valid2 = _errs51 === errors;
valid8 = _valid2;
if(valid8){
var props0 = {};
props0.script = true;
}
ifClause0 = "then";
}
else {
const _errs54 = errors;
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
if(data21.script === undefined){
const err42 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/allOf/0/else/required",keyword:"required",params:{missingProperty: "script"},message:"must have required property '"+"script"+"'",schema:schema19.properties.load.allOf[0].else.required,parentSchema:schema19.properties.load.allOf[0].else,data:data21};
if(vErrors === null){
vErrors = [err42];
}
else {
vErrors.push(err42);
}
errors++;
}
if(data21.send_to !== undefined){
const err43 = {instancePath:instancePath+"/load/send_to",schemaPath:"#/properties/load/allOf/0/else/properties/send_to/not",keyword:"not",params:{},message:"must NOT be valid",schema:schema19.properties.load.allOf[0].else.properties.send_to.not,parentSchema:schema19.properties.load.allOf[0].else.properties.send_to,data:data21.send_to};
if(vErrors === null){
vErrors = [err43];
}
else {
vErrors.push(err43);
}
errors++;
}
if(data21.keys !== undefined){
if(!(validate60(data21.keys, {instancePath:instancePath+"/load/keys",parentData:data21,parentDataProperty:"keys",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate60.errors : vErrors.concat(validate60.errors);
errors = vErrors.length;
}
}
if(data21.value_size !== undefined){
if(!(validate60(data21.value_size, {instancePath:instancePath+"/load/value_size",parentData:data21,parentDataProperty:"value_size",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate60.errors : vErrors.concat(validate60.errors);
errors = vErrors.length;
}
}
if(data21.mix !== undefined){
if(!(validate60(data21.mix, {instancePath:instancePath+"/load/mix",parentData:data21,parentDataProperty:"mix",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate60.errors : vErrors.concat(validate60.errors);
errors = vErrors.length;
}
}
}
var _valid2 = _errs54 === errors;
valid8 = _valid2;
if(valid8){
if(props0 !== true){
props0 = props0 || {};
props0.send_to = true;
props0.keys = true;
props0.value_size = true;
props0.mix = true;
}
}
ifClause0 = "else";
}
if(!valid8){
const err44 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/allOf/0/if",keyword:"if",params:{failingKeyword: ifClause0},message:"must match \""+ifClause0+"\" schema",schema:schema19.properties.load.allOf[0].if,parentSchema:schema19.properties.load.allOf[0],data:data21};
if(vErrors === null){
vErrors = [err44];
}
else {
vErrors.push(err44);
}
errors++;
}
const _errs61 = errors;
let valid11 = true;
const _errs62 = errors;
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
if(data21.profile !== undefined){
let data27 = data21.profile;
if(!(((data27 === "steady") || (data27 === "smoke")) || (data27 === "soak"))){
const err45 = {};
if(vErrors === null){
vErrors = [err45];
}
else {
vErrors.push(err45);
}
errors++;
}
}
}
var _valid3 = _errs62 === errors;
errors = _errs61;
if(vErrors !== null){
if(_errs61){
vErrors.length = _errs61;
}
else {
vErrors = null;
}
}
if(!_valid3){
const _errs64 = errors;
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
if(data21.segment !== undefined){
if(!(validate64(data21.segment, {instancePath:instancePath+"/load/segment",parentData:data21,parentDataProperty:"segment",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate64.errors : vErrors.concat(validate64.errors);
errors = vErrors.length;
}
}
}
var _valid3 = _errs64 === errors;
valid11 = _valid3;
if(valid11){
var props1 = {};
props1.segment = true;
props1.profile = true;
}
}
if(!valid11){
const err46 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/allOf/1/if",keyword:"if",params:{failingKeyword: "else"},message:"must match \"else\" schema",schema:schema19.properties.load.allOf[1].if,parentSchema:schema19.properties.load.allOf[1],data:data21};
if(vErrors === null){
vErrors = [err46];
}
else {
vErrors.push(err46);
}
errors++;
}
if(props0 !== true && props1 !== undefined){
if(props1 === true){
props0 = true;
}
else {
props0 = props0 || {};
Object.assign(props0, props1);
}
}
const _errs66 = errors;
let valid14 = true;
const _errs67 = errors;
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
let missing2;
if((data21.profile === undefined) && (missing2 = "profile")){
const err47 = {};
if(vErrors === null){
vErrors = [err47];
}
else {
vErrors.push(err47);
}
errors++;
}
else {
if(data21.profile !== undefined){
if("count" !== data21.profile){
const err48 = {};
if(vErrors === null){
vErrors = [err48];
}
else {
vErrors.push(err48);
}
errors++;
}
}
}
}
var _valid4 = _errs67 === errors;
if(props0 !== true){
props0 = props0 || {};
props0.profile = true;
}
errors = _errs66;
if(vErrors !== null){
if(_errs66){
vErrors.length = _errs66;
}
else {
vErrors = null;
}
}
let ifClause1;
if(_valid4){
const _errs69 = errors;
const _errs70 = errors;
let valid16 = false;
let passing0 = null;
const _errs71 = errors;
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
if(data21.count === undefined){
const err49 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/then/oneOf/0/required",keyword:"required",params:{missingProperty: "count"},message:"must have required property '"+"count"+"'",schema:schema19.properties.load.then.oneOf[0].required,parentSchema:schema19.properties.load.then.oneOf[0],data:data21};
if(vErrors === null){
vErrors = [err49];
}
else {
vErrors.push(err49);
}
errors++;
}
}
var _valid5 = _errs71 === errors;
if(_valid5){
valid16 = true;
passing0 = 0;
}
const _errs72 = errors;
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
if(data21.size === undefined){
const err50 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/then/oneOf/1/required",keyword:"required",params:{missingProperty: "size"},message:"must have required property '"+"size"+"'",schema:schema19.properties.load.then.oneOf[1].required,parentSchema:schema19.properties.load.then.oneOf[1],data:data21};
if(vErrors === null){
vErrors = [err50];
}
else {
vErrors.push(err50);
}
errors++;
}
if(data21.bursts === undefined){
const err51 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/then/oneOf/1/required",keyword:"required",params:{missingProperty: "bursts"},message:"must have required property '"+"bursts"+"'",schema:schema19.properties.load.then.oneOf[1].required,parentSchema:schema19.properties.load.then.oneOf[1],data:data21};
if(vErrors === null){
vErrors = [err51];
}
else {
vErrors.push(err51);
}
errors++;
}
}
var _valid5 = _errs72 === errors;
if(_valid5 && valid16){
valid16 = false;
passing0 = [passing0, 1];
}
else {
if(_valid5){
valid16 = true;
passing0 = 1;
}
}
if(!valid16){
const err52 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/then/oneOf",keyword:"oneOf",params:{passingSchemas: passing0},message:"must match exactly one schema in oneOf",schema:schema19.properties.load.then.oneOf,parentSchema:schema19.properties.load.then,data:data21};
if(vErrors === null){
vErrors = [err52];
}
else {
vErrors.push(err52);
}
errors++;
}
else {
errors = _errs70;
if(vErrors !== null){
if(_errs70){
vErrors.length = _errs70;
}
else {
vErrors = null;
}
}
}
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
if(data21.rate !== undefined){
const err53 = {instancePath:instancePath+"/load/rate",schemaPath:"#/properties/load/then/properties/rate/not",keyword:"not",params:{},message:"must NOT be valid",schema:schema19.properties.load.then.properties.rate.not,parentSchema:schema19.properties.load.then.properties.rate,data:data21.rate};
if(vErrors === null){
vErrors = [err53];
}
else {
vErrors.push(err53);
}
errors++;
}
if(data21.of_peak !== undefined){
const err54 = {instancePath:instancePath+"/load/of_peak",schemaPath:"#/properties/load/then/properties/of_peak/not",keyword:"not",params:{},message:"must NOT be valid",schema:schema19.properties.load.then.properties.of_peak.not,parentSchema:schema19.properties.load.then.properties.of_peak,data:data21.of_peak};
if(vErrors === null){
vErrors = [err54];
}
else {
vErrors.push(err54);
}
errors++;
}
}
var _valid4 = _errs69 === errors;
valid14 = _valid4;
if(valid14){
if(props0 !== true){
props0 = props0 || {};
props0.rate = true;
props0.of_peak = true;
}
}
ifClause1 = "then";
}
else {
const _errs77 = errors;
const _errs78 = errors;
let valid18 = true;
const _errs79 = errors;
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
let missing3;
if(((data21.workload === undefined) && (missing3 = "workload")) || ((data21.concurrency === undefined) && (missing3 = "concurrency"))){
const err55 = {};
if(vErrors === null){
vErrors = [err55];
}
else {
vErrors.push(err55);
}
errors++;
}
}
var _valid6 = _errs79 === errors;
errors = _errs78;
if(vErrors !== null){
if(_errs78){
vErrors.length = _errs78;
}
else {
vErrors = null;
}
}
let ifClause2;
if(_valid6){
const _errs80 = errors;
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
if(data21.duration === undefined){
const err56 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/else/then/required",keyword:"required",params:{missingProperty: "duration"},message:"must have required property '"+"duration"+"'",schema:schema19.properties.load.else.then.required,parentSchema:schema19.properties.load.else.then,data:data21};
if(vErrors === null){
vErrors = [err56];
}
else {
vErrors.push(err56);
}
errors++;
}
if(data21.profile !== undefined){
let data32 = data21.profile;
if(typeof data32 === "string"){
if(!pattern6.test(data32)){
const err57 = {instancePath:instancePath+"/load/profile",schemaPath:"#/properties/load/else/then/properties/profile/pattern",keyword:"pattern",params:{pattern: "^steady$"},message:"must match pattern \""+"^steady$"+"\"",schema:"^steady$",parentSchema:schema19.properties.load.else.then.properties.profile,data:data32};
if(vErrors === null){
vErrors = [err57];
}
else {
vErrors.push(err57);
}
errors++;
}
}
else {
const err58 = {instancePath:instancePath+"/load/profile",schemaPath:"#/properties/load/else/then/properties/profile/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema19.properties.load.else.then.properties.profile.type,parentSchema:schema19.properties.load.else.then.properties.profile,data:data32};
if(vErrors === null){
vErrors = [err58];
}
else {
vErrors.push(err58);
}
errors++;
}
}
if(data21.of_peak !== undefined){
const err59 = {instancePath:instancePath+"/load/of_peak",schemaPath:"#/properties/load/else/then/properties/of_peak/not",keyword:"not",params:{},message:"must NOT be valid",schema:schema19.properties.load.else.then.properties.of_peak.not,parentSchema:schema19.properties.load.else.then.properties.of_peak,data:data21.of_peak};
if(vErrors === null){
vErrors = [err59];
}
else {
vErrors.push(err59);
}
errors++;
}
}
var _valid6 = _errs80 === errors;
valid18 = _valid6;
if(valid18){
var props2 = {};
props2.profile = true;
props2.of_peak = true;
}
ifClause2 = "then";
}
else {
const _errs85 = errors;
const _errs86 = errors;
let valid20 = true;
const _errs87 = errors;
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
if(data21.profile !== undefined){
const _errs88 = errors;
if("steady" !== data21.profile){
const err60 = {};
if(vErrors === null){
vErrors = [err60];
}
else {
vErrors.push(err60);
}
errors++;
}
var valid21 = _errs88 === errors;
}
else {
var valid21 = true;
}
if(valid21){
if(data21.rate !== undefined){
var valid21 = false;
const err61 = {};
if(vErrors === null){
vErrors = [err61];
}
else {
vErrors.push(err61);
}
errors++;
}
else {
var valid21 = true;
}
if(valid21){
if(data21.of_peak !== undefined){
var valid21 = false;
const err62 = {};
if(vErrors === null){
vErrors = [err62];
}
else {
vErrors.push(err62);
}
errors++;
}
else {
var valid21 = true;
}
if(valid21){
if(data21.segment !== undefined){
var valid21 = false;
const err63 = {};
if(vErrors === null){
vErrors = [err63];
}
else {
vErrors.push(err63);
}
errors++;
}
else {
var valid21 = true;
}
if(valid21){
if(data21.workload !== undefined){
var valid21 = false;
const err64 = {};
if(vErrors === null){
vErrors = [err64];
}
else {
vErrors.push(err64);
}
errors++;
}
else {
var valid21 = true;
}
}
}
}
}
}
var _valid7 = _errs87 === errors;
errors = _errs86;
if(vErrors !== null){
if(_errs86){
vErrors.length = _errs86;
}
else {
vErrors = null;
}
}
if(!_valid7){
const _errs89 = errors;
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
if(data21.rate === undefined){
const err65 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/else/else/else/required",keyword:"required",params:{missingProperty: "rate"},message:"must have required property '"+"rate"+"'",schema:schema19.properties.load.else.else.else.required,parentSchema:schema19.properties.load.else.else.else,data:data21};
if(vErrors === null){
vErrors = [err65];
}
else {
vErrors.push(err65);
}
errors++;
}
if(data21.duration === undefined){
const err66 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/else/else/else/required",keyword:"required",params:{missingProperty: "duration"},message:"must have required property '"+"duration"+"'",schema:schema19.properties.load.else.else.else.required,parentSchema:schema19.properties.load.else.else.else,data:data21};
if(vErrors === null){
vErrors = [err66];
}
else {
vErrors.push(err66);
}
errors++;
}
}
var _valid7 = _errs89 === errors;
valid20 = _valid7;
}
if(!valid20){
const err67 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/else/else/if",keyword:"if",params:{failingKeyword: "else"},message:"must match \"else\" schema",schema:schema19.properties.load.else.else.if,parentSchema:schema19.properties.load.else.else,data:data21};
if(vErrors === null){
vErrors = [err67];
}
else {
vErrors.push(err67);
}
errors++;
}
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
if(data21.concurrency !== undefined){
const err68 = {instancePath:instancePath+"/load/concurrency",schemaPath:"#/properties/load/else/else/properties/concurrency/not",keyword:"not",params:{},message:"must NOT be valid",schema:schema19.properties.load.else.else.properties.concurrency.not,parentSchema:schema19.properties.load.else.else.properties.concurrency,data:data21.concurrency};
if(vErrors === null){
vErrors = [err68];
}
else {
vErrors.push(err68);
}
errors++;
}
}
var _valid6 = _errs85 === errors;
valid18 = _valid6;
if(valid18){
if(props2 !== true){
props2 = props2 || {};
props2.concurrency = true;
props2.profile = true;
props2.rate = true;
props2.of_peak = true;
props2.segment = true;
props2.workload = true;
}
}
ifClause2 = "else";
}
if(!valid18){
const err69 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/else/if",keyword:"if",params:{failingKeyword: ifClause2},message:"must match \""+ifClause2+"\" schema",schema:schema19.properties.load.else.if,parentSchema:schema19.properties.load.else,data:data21};
if(vErrors === null){
vErrors = [err69];
}
else {
vErrors.push(err69);
}
errors++;
}
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
if(props2 !== true){
props2 = props2 || {};
props2.count = true;
props2.size = true;
props2.bursts = true;
props2.pause = true;
}
if(data21.count !== undefined){
if(!(validate66(data21.count, {instancePath:instancePath+"/load/count",parentData:data21,parentDataProperty:"count",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate66.errors : vErrors.concat(validate66.errors);
errors = vErrors.length;
}
}
if(data21.size !== undefined){
if(!(validate66(data21.size, {instancePath:instancePath+"/load/size",parentData:data21,parentDataProperty:"size",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate66.errors : vErrors.concat(validate66.errors);
errors = vErrors.length;
}
}
if(data21.bursts !== undefined){
if(!(validate66(data21.bursts, {instancePath:instancePath+"/load/bursts",parentData:data21,parentDataProperty:"bursts",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate66.errors : vErrors.concat(validate66.errors);
errors = vErrors.length;
}
}
if(data21.pause !== undefined){
if(!(validate66(data21.pause, {instancePath:instancePath+"/load/pause",parentData:data21,parentDataProperty:"pause",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate66.errors : vErrors.concat(validate66.errors);
errors = vErrors.length;
}
}
}
var _valid4 = _errs77 === errors;
valid14 = _valid4;
if(valid14){
if(props0 !== true && props2 !== undefined){
if(props2 === true){
props0 = true;
}
else {
props0 = props0 || {};
Object.assign(props0, props2);
}
}
}
ifClause1 = "else";
}
if(!valid14){
const err70 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/if",keyword:"if",params:{failingKeyword: ifClause1},message:"must match \""+ifClause1+"\" schema",schema:schema19.properties.load.if,parentSchema:schema19.properties.load,data:data21};
if(vErrors === null){
vErrors = [err70];
}
else {
vErrors.push(err70);
}
errors++;
}
if(data21 && typeof data21 == "object" && !Array.isArray(data21)){
if(data21.profile === undefined){
data21.profile = "steady";
}
if(data21.deadline === undefined){
data21.deadline = "5s";
}
if(data21.history === undefined){
data21.history = true;
}
for(const key3 in data21){
if(!(func1.call(schema19.properties.load.properties, key3))){
const err71 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/additionalProperties",keyword:"additionalProperties",params:{additionalProperty: key3},message:"must NOT have additional properties",schema:false,parentSchema:schema19.properties.load,data:data21};
if(vErrors === null){
vErrors = [err71];
}
else {
vErrors.push(err71);
}
errors++;
}
}
if(data21.script !== undefined){
let data44 = data21.script;
if(typeof data44 === "string"){
if(!pattern7.test(data44)){
const err72 = {instancePath:instancePath+"/load/script",schemaPath:"#/properties/load/properties/script/pattern",keyword:"pattern",params:{pattern: "^[^/\\s].*\\.(?:ts|js|mjs)$"},message:"must match pattern \""+"^[^/\\s].*\\.(?:ts|js|mjs)$"+"\"",schema:"^[^/\\s].*\\.(?:ts|js|mjs)$",parentSchema:schema19.properties.load.properties.script,data:data44};
if(vErrors === null){
vErrors = [err72];
}
else {
vErrors.push(err72);
}
errors++;
}
}
else {
const err73 = {instancePath:instancePath+"/load/script",schemaPath:"#/properties/load/properties/script/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema19.properties.load.properties.script.type,parentSchema:schema19.properties.load.properties.script,data:data44};
if(vErrors === null){
vErrors = [err73];
}
else {
vErrors.push(err73);
}
errors++;
}
}
if(data21.workload !== undefined){
let data45 = data21.workload;
if(typeof data45 !== "string"){
const err74 = {instancePath:instancePath+"/load/workload",schemaPath:"#/properties/load/properties/workload/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema19.properties.load.properties.workload.type,parentSchema:schema19.properties.load.properties.workload,data:data45};
if(vErrors === null){
vErrors = [err74];
}
else {
vErrors.push(err74);
}
errors++;
}
}
if(data21.send_to !== undefined){
let data46 = data21.send_to;
if(!((data46 === "leader") || (data46 === "any"))){
const err75 = {instancePath:instancePath+"/load/send_to",schemaPath:"#/properties/load/properties/send_to/enum",keyword:"enum",params:{allowedValues: schema19.properties.load.properties.send_to.enum},message:"must be equal to one of the allowed values",schema:schema19.properties.load.properties.send_to.enum,parentSchema:schema19.properties.load.properties.send_to,data:data46};
if(vErrors === null){
vErrors = [err75];
}
else {
vErrors.push(err75);
}
errors++;
}
}
if(data21.keys !== undefined){
let data47 = data21.keys;
if(!(((typeof data47 == "number") && (!(data47 % 1) && !isNaN(data47))) && (isFinite(data47)))){
const err76 = {instancePath:instancePath+"/load/keys",schemaPath:"#/properties/load/properties/keys/type",keyword:"type",params:{type: "integer"},message:"must be integer",schema:schema19.properties.load.properties.keys.type,parentSchema:schema19.properties.load.properties.keys,data:data47};
if(vErrors === null){
vErrors = [err76];
}
else {
vErrors.push(err76);
}
errors++;
}
if((typeof data47 == "number") && (isFinite(data47))){
if(data47 > 100000 || isNaN(data47)){
const err77 = {instancePath:instancePath+"/load/keys",schemaPath:"#/properties/load/properties/keys/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100000},message:"must be <= 100000",schema:100000,parentSchema:schema19.properties.load.properties.keys,data:data47};
if(vErrors === null){
vErrors = [err77];
}
else {
vErrors.push(err77);
}
errors++;
}
if(data47 < 1 || isNaN(data47)){
const err78 = {instancePath:instancePath+"/load/keys",schemaPath:"#/properties/load/properties/keys/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1",schema:1,parentSchema:schema19.properties.load.properties.keys,data:data47};
if(vErrors === null){
vErrors = [err78];
}
else {
vErrors.push(err78);
}
errors++;
}
}
}
if(data21.value_size !== undefined){
let data48 = data21.value_size;
const _errs105 = errors;
let valid25 = false;
let passing1 = null;
const _errs106 = errors;
if(!(((typeof data48 == "number") && (!(data48 % 1) && !isNaN(data48))) && (isFinite(data48)))){
const err79 = {instancePath:instancePath+"/load/value_size",schemaPath:"#/properties/load/properties/value_size/oneOf/0/type",keyword:"type",params:{type: "integer"},message:"must be integer",schema:schema19.properties.load.properties.value_size.oneOf[0].type,parentSchema:schema19.properties.load.properties.value_size.oneOf[0],data:data48};
if(vErrors === null){
vErrors = [err79];
}
else {
vErrors.push(err79);
}
errors++;
}
if((typeof data48 == "number") && (isFinite(data48))){
if(data48 < 1 || isNaN(data48)){
const err80 = {instancePath:instancePath+"/load/value_size",schemaPath:"#/properties/load/properties/value_size/oneOf/0/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1",schema:1,parentSchema:schema19.properties.load.properties.value_size.oneOf[0],data:data48};
if(vErrors === null){
vErrors = [err80];
}
else {
vErrors.push(err80);
}
errors++;
}
}
var _valid8 = _errs106 === errors;
if(_valid8){
valid25 = true;
passing1 = 0;
}
const _errs108 = errors;
if(typeof data48 === "string"){
if(!pattern8.test(data48)){
const err81 = {instancePath:instancePath+"/load/value_size",schemaPath:"#/properties/load/properties/value_size/oneOf/1/pattern",keyword:"pattern",params:{pattern: "^\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)$"},message:"must match pattern \""+"^\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)$"+"\"",schema:"^\\d+(\\.\\d+)?\\s*(B|[kK]B|MB)$",parentSchema:schema19.properties.load.properties.value_size.oneOf[1],data:data48};
if(vErrors === null){
vErrors = [err81];
}
else {
vErrors.push(err81);
}
errors++;
}
}
else {
const err82 = {instancePath:instancePath+"/load/value_size",schemaPath:"#/properties/load/properties/value_size/oneOf/1/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema19.properties.load.properties.value_size.oneOf[1].type,parentSchema:schema19.properties.load.properties.value_size.oneOf[1],data:data48};
if(vErrors === null){
vErrors = [err82];
}
else {
vErrors.push(err82);
}
errors++;
}
var _valid8 = _errs108 === errors;
if(_valid8 && valid25){
valid25 = false;
passing1 = [passing1, 1];
}
else {
if(_valid8){
valid25 = true;
passing1 = 1;
}
}
if(!valid25){
const err83 = {instancePath:instancePath+"/load/value_size",schemaPath:"#/properties/load/properties/value_size/oneOf",keyword:"oneOf",params:{passingSchemas: passing1},message:"must match exactly one schema in oneOf",schema:schema19.properties.load.properties.value_size.oneOf,parentSchema:schema19.properties.load.properties.value_size,data:data48};
if(vErrors === null){
vErrors = [err83];
}
else {
vErrors.push(err83);
}
errors++;
}
else {
errors = _errs105;
if(vErrors !== null){
if(_errs105){
vErrors.length = _errs105;
}
else {
vErrors = null;
}
}
}
}
if(data21.mix !== undefined){
let data49 = data21.mix;
if(data49 && typeof data49 == "object" && !Array.isArray(data49)){
for(const key4 in data49){
let data50 = data49[key4];
if((typeof data50 == "number") && (isFinite(data50))){
if(data50 > 1000000 || isNaN(data50)){
const err84 = {instancePath:instancePath+"/load/mix/" + key4.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"#/properties/load/properties/mix/additionalProperties/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000000},message:"must be <= 1000000",schema:1000000,parentSchema:schema19.properties.load.properties.mix.additionalProperties,data:data50};
if(vErrors === null){
vErrors = [err84];
}
else {
vErrors.push(err84);
}
errors++;
}
if(data50 < 0 || isNaN(data50)){
const err85 = {instancePath:instancePath+"/load/mix/" + key4.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"#/properties/load/properties/mix/additionalProperties/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0",schema:0,parentSchema:schema19.properties.load.properties.mix.additionalProperties,data:data50};
if(vErrors === null){
vErrors = [err85];
}
else {
vErrors.push(err85);
}
errors++;
}
}
else {
const err86 = {instancePath:instancePath+"/load/mix/" + key4.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"#/properties/load/properties/mix/additionalProperties/type",keyword:"type",params:{type: "number"},message:"must be number",schema:schema19.properties.load.properties.mix.additionalProperties.type,parentSchema:schema19.properties.load.properties.mix.additionalProperties,data:data50};
if(vErrors === null){
vErrors = [err86];
}
else {
vErrors.push(err86);
}
errors++;
}
}
}
else {
const err87 = {instancePath:instancePath+"/load/mix",schemaPath:"#/properties/load/properties/mix/type",keyword:"type",params:{type: "object"},message:"must be object",schema:schema19.properties.load.properties.mix.type,parentSchema:schema19.properties.load.properties.mix,data:data49};
if(vErrors === null){
vErrors = [err87];
}
else {
vErrors.push(err87);
}
errors++;
}
}
let data51 = data21.profile;
if(!((((((((data51 === "smoke") || (data51 === "steady")) || (data51 === "load")) || (data51 === "stress")) || (data51 === "soak")) || (data51 === "spike")) || (data51 === "breakpoint")) || (data51 === "count"))){
const err88 = {instancePath:instancePath+"/load/profile",schemaPath:"#/properties/load/properties/profile/enum",keyword:"enum",params:{allowedValues: schema19.properties.load.properties.profile.enum},message:"must be equal to one of the allowed values",schema:schema19.properties.load.properties.profile.enum,parentSchema:schema19.properties.load.properties.profile,data:data51};
if(vErrors === null){
vErrors = [err88];
}
else {
vErrors.push(err88);
}
errors++;
}
if(data21.rate !== undefined){
if(!(validate71(data21.rate, {instancePath:instancePath+"/load/rate",parentData:data21,parentDataProperty:"rate",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate71.errors : vErrors.concat(validate71.errors);
errors = vErrors.length;
}
}
if(data21.of_peak !== undefined){
if(!(validate58(data21.of_peak, {instancePath:instancePath+"/load/of_peak",parentData:data21,parentDataProperty:"of_peak",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate58.errors : vErrors.concat(validate58.errors);
errors = vErrors.length;
}
}
if(data21.own_core !== undefined){
let data54 = data21.own_core;
if(typeof data54 !== "boolean"){
const err89 = {instancePath:instancePath+"/load/own_core",schemaPath:"#/properties/load/properties/own_core/type",keyword:"type",params:{type: "boolean"},message:"must be boolean",schema:schema19.properties.load.properties.own_core.type,parentSchema:schema19.properties.load.properties.own_core,data:data54};
if(vErrors === null){
vErrors = [err89];
}
else {
vErrors.push(err89);
}
errors++;
}
}
if(data21.duration !== undefined){
if(!(validate74(data21.duration, {instancePath:instancePath+"/load/duration",parentData:data21,parentDataProperty:"duration",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data21.segment !== undefined){
if(!(validate74(data21.segment, {instancePath:instancePath+"/load/segment",parentData:data21,parentDataProperty:"segment",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(!(validate74(data21.deadline, {instancePath:instancePath+"/load/deadline",parentData:data21,parentDataProperty:"deadline",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
if(data21.count !== undefined){
if(!(validate78(data21.count, {instancePath:instancePath+"/load/count",parentData:data21,parentDataProperty:"count",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate78.errors : vErrors.concat(validate78.errors);
errors = vErrors.length;
}
}
if(data21.concurrency !== undefined){
let data59 = data21.concurrency;
if(!(((typeof data59 == "number") && (!(data59 % 1) && !isNaN(data59))) && (isFinite(data59)))){
const err90 = {instancePath:instancePath+"/load/concurrency",schemaPath:"#/properties/load/properties/concurrency/type",keyword:"type",params:{type: "integer"},message:"must be integer",schema:schema19.properties.load.properties.concurrency.type,parentSchema:schema19.properties.load.properties.concurrency,data:data59};
if(vErrors === null){
vErrors = [err90];
}
else {
vErrors.push(err90);
}
errors++;
}
if((typeof data59 == "number") && (isFinite(data59))){
if(data59 > 1000 || isNaN(data59)){
const err91 = {instancePath:instancePath+"/load/concurrency",schemaPath:"#/properties/load/properties/concurrency/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000",schema:1000,parentSchema:schema19.properties.load.properties.concurrency,data:data59};
if(vErrors === null){
vErrors = [err91];
}
else {
vErrors.push(err91);
}
errors++;
}
if(data59 < 1 || isNaN(data59)){
const err92 = {instancePath:instancePath+"/load/concurrency",schemaPath:"#/properties/load/properties/concurrency/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1",schema:1,parentSchema:schema19.properties.load.properties.concurrency,data:data59};
if(vErrors === null){
vErrors = [err92];
}
else {
vErrors.push(err92);
}
errors++;
}
}
}
if(data21.size !== undefined){
if(!(validate78(data21.size, {instancePath:instancePath+"/load/size",parentData:data21,parentDataProperty:"size",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate78.errors : vErrors.concat(validate78.errors);
errors = vErrors.length;
}
}
if(data21.bursts !== undefined){
if(!(validate78(data21.bursts, {instancePath:instancePath+"/load/bursts",parentData:data21,parentDataProperty:"bursts",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate78.errors : vErrors.concat(validate78.errors);
errors = vErrors.length;
}
}
if(data21.pause !== undefined){
if(!(validate74(data21.pause, {instancePath:instancePath+"/load/pause",parentData:data21,parentDataProperty:"pause",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data21.read_share !== undefined){
let data63 = data21.read_share;
if(typeof data63 === "string"){
if(!pattern11.test(data63)){
const err93 = {instancePath:instancePath+"/load/read_share",schemaPath:"#/properties/load/properties/read_share/pattern",keyword:"pattern",params:{pattern: "^(100(\\.0+)?|\\d{1,2}(\\.\\d+)?)\\s*%$"},message:"must match pattern \""+"^(100(\\.0+)?|\\d{1,2}(\\.\\d+)?)\\s*%$"+"\"",schema:"^(100(\\.0+)?|\\d{1,2}(\\.\\d+)?)\\s*%$",parentSchema:schema19.properties.load.properties.read_share,data:data63};
if(vErrors === null){
vErrors = [err93];
}
else {
vErrors.push(err93);
}
errors++;
}
}
else {
const err94 = {instancePath:instancePath+"/load/read_share",schemaPath:"#/properties/load/properties/read_share/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema19.properties.load.properties.read_share.type,parentSchema:schema19.properties.load.properties.read_share,data:data63};
if(vErrors === null){
vErrors = [err94];
}
else {
vErrors.push(err94);
}
errors++;
}
}
if(data21.via !== undefined){
let data64 = data21.via;
if(Array.isArray(data64)){
const len0 = data64.length;
for(let i0=0; i0<len0; i0++){
let data65 = data64[i0];
if(typeof data65 === "string"){
if(!pattern12.test(data65)){
const err95 = {instancePath:instancePath+"/load/via/" + i0,schemaPath:"#/properties/load/properties/via/items/pattern",keyword:"pattern",params:{pattern: "^[A-Za-z][A-Za-z0-9+.-]*://[^\\s/?#]+"},message:"must match pattern \""+"^[A-Za-z][A-Za-z0-9+.-]*://[^\\s/?#]+"+"\"",schema:"^[A-Za-z][A-Za-z0-9+.-]*://[^\\s/?#]+",parentSchema:schema19.properties.load.properties.via.items,data:data65};
if(vErrors === null){
vErrors = [err95];
}
else {
vErrors.push(err95);
}
errors++;
}
}
else {
const err96 = {instancePath:instancePath+"/load/via/" + i0,schemaPath:"#/properties/load/properties/via/items/type",keyword:"type",params:{type: "string"},message:"must be string",schema:schema19.properties.load.properties.via.items.type,parentSchema:schema19.properties.load.properties.via.items,data:data65};
if(vErrors === null){
vErrors = [err96];
}
else {
vErrors.push(err96);
}
errors++;
}
}
}
else {
const err97 = {instancePath:instancePath+"/load/via",schemaPath:"#/properties/load/properties/via/type",keyword:"type",params:{type: "array"},message:"must be array",schema:schema19.properties.load.properties.via.type,parentSchema:schema19.properties.load.properties.via,data:data64};
if(vErrors === null){
vErrors = [err97];
}
else {
vErrors.push(err97);
}
errors++;
}
}
let data66 = data21.history;
if(typeof data66 !== "boolean"){
const err98 = {instancePath:instancePath+"/load/history",schemaPath:"#/properties/load/properties/history/type",keyword:"type",params:{type: "boolean"},message:"must be boolean",schema:schema19.properties.load.properties.history.type,parentSchema:schema19.properties.load.properties.history,data:data66};
if(vErrors === null){
vErrors = [err98];
}
else {
vErrors.push(err98);
}
errors++;
}
}
else {
const err99 = {instancePath:instancePath+"/load",schemaPath:"#/properties/load/type",keyword:"type",params:{type: "object"},message:"must be object",schema:schema19.properties.load.type,parentSchema:schema19.properties.load,data:data21};
if(vErrors === null){
vErrors = [err99];
}
else {
vErrors.push(err99);
}
errors++;
}
}
if(!(validate74(data.settle, {instancePath:instancePath+"/settle",parentData:data,parentDataProperty:"settle",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
if(data.objectives !== undefined){
let data68 = data.objectives;
if(data68 && typeof data68 == "object" && !Array.isArray(data68)){
for(const key5 in data68){
const _errs140 = errors;
if(typeof key5 === "string"){
if(!pattern13.test(key5)){
const err100 = {instancePath:instancePath+"/objectives",schemaPath:"#/properties/objectives/propertyNames/pattern",keyword:"pattern",params:{pattern: "^[a-z][a-z0-9_]{0,63}$"},message:"must match pattern \""+"^[a-z][a-z0-9_]{0,63}$"+"\"",schema:"^[a-z][a-z0-9_]{0,63}$",parentSchema:schema19.properties.objectives.propertyNames,data:key5,propertyName:key5};
if(vErrors === null){
vErrors = [err100];
}
else {
vErrors.push(err100);
}
errors++;
}
}
var valid29 = _errs140 === errors;
if(!valid29){
const err101 = {instancePath:instancePath+"/objectives",schemaPath:"#/properties/objectives/propertyNames",keyword:"propertyNames",params:{propertyName: key5},message:"property name must be valid",schema:schema19.properties.objectives.propertyNames,parentSchema:schema19.properties.objectives,data:data68};
if(vErrors === null){
vErrors = [err101];
}
else {
vErrors.push(err101);
}
errors++;
}
}
for(const key6 in data68){
if(!(validate84(data68[key6], {instancePath:instancePath+"/objectives/" + key6.replace(/~/g, "~0").replace(/\//g, "~1"),parentData:data68,parentDataProperty:key6,rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate84.errors : vErrors.concat(validate84.errors);
errors = vErrors.length;
}
}
}
else {
const err102 = {instancePath:instancePath+"/objectives",schemaPath:"#/properties/objectives/type",keyword:"type",params:{type: "object"},message:"must be object",schema:schema19.properties.objectives.type,parentSchema:schema19.properties.objectives,data:data68};
if(vErrors === null){
vErrors = [err102];
}
else {
vErrors.push(err102);
}
errors++;
}
}
if(data.faults !== undefined){
let data70 = data.faults;
if(Array.isArray(data70)){
if(data70.length > 1000){
const err103 = {instancePath:instancePath+"/faults",schemaPath:"#/properties/faults/maxItems",keyword:"maxItems",params:{limit: 1000},message:"must NOT have more than 1000 items",schema:1000,parentSchema:schema19.properties.faults,data:data70};
if(vErrors === null){
vErrors = [err103];
}
else {
vErrors.push(err103);
}
errors++;
}
const len1 = data70.length;
for(let i1=0; i1<len1; i1++){
if(!(validate86(data70[i1], {instancePath:instancePath+"/faults/" + i1,parentData:data70,parentDataProperty:i1,rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate86.errors : vErrors.concat(validate86.errors);
errors = vErrors.length;
}
}
}
else {
const err104 = {instancePath:instancePath+"/faults",schemaPath:"#/properties/faults/type",keyword:"type",params:{type: "array"},message:"must be array",schema:schema19.properties.faults.type,parentSchema:schema19.properties.faults,data:data70};
if(vErrors === null){
vErrors = [err104];
}
else {
vErrors.push(err104);
}
errors++;
}
}
if(data.judge !== undefined){
let data72 = data.judge;
if(!(data72 === "safety")){
const err105 = {instancePath:instancePath+"/judge",schemaPath:"#/properties/judge/enum",keyword:"enum",params:{allowedValues: schema19.properties.judge.enum},message:"must be equal to one of the allowed values",schema:schema19.properties.judge.enum,parentSchema:schema19.properties.judge,data:data72};
if(vErrors === null){
vErrors = [err105];
}
else {
vErrors.push(err105);
}
errors++;
}
}
if(data.criteria !== undefined){
let data73 = data.criteria;
if(Array.isArray(data73)){
if(data73.length < 1){
const err106 = {instancePath:instancePath+"/criteria",schemaPath:"#/properties/criteria/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items",schema:1,parentSchema:schema19.properties.criteria,data:data73};
if(vErrors === null){
vErrors = [err106];
}
else {
vErrors.push(err106);
}
errors++;
}
const len2 = data73.length;
for(let i2=0; i2<len2; i2++){
if(!(validate128(data73[i2], {instancePath:instancePath+"/criteria/" + i2,parentData:data73,parentDataProperty:i2,rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate128.errors : vErrors.concat(validate128.errors);
errors = vErrors.length;
}
}
}
else {
const err107 = {instancePath:instancePath+"/criteria",schemaPath:"#/properties/criteria/type",keyword:"type",params:{type: "array"},message:"must be array",schema:schema19.properties.criteria.type,parentSchema:schema19.properties.criteria,data:data73};
if(vErrors === null){
vErrors = [err107];
}
else {
vErrors.push(err107);
}
errors++;
}
}
if(data.ci !== undefined){
let data75 = data.ci;
if(data75 && typeof data75 == "object" && !Array.isArray(data75)){
for(const key7 in data75){
if(!(((((key7 === "nodes") || (key7 === "cores")) || (key7 === "load")) || (key7 === "settle")) || (key7 === "faults"))){
const err108 = {instancePath:instancePath+"/ci",schemaPath:"#/properties/ci/additionalProperties",keyword:"additionalProperties",params:{additionalProperty: key7},message:"must NOT have additional properties",schema:false,parentSchema:schema19.properties.ci,data:data75};
if(vErrors === null){
vErrors = [err108];
}
else {
vErrors.push(err108);
}
errors++;
}
}
if(data75.nodes !== undefined){
if(!(validate53(data75.nodes, {instancePath:instancePath+"/ci/nodes",parentData:data75,parentDataProperty:"nodes",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate53.errors : vErrors.concat(validate53.errors);
errors = vErrors.length;
}
}
if(data75.cores !== undefined){
if(!(validate53(data75.cores, {instancePath:instancePath+"/ci/cores",parentData:data75,parentDataProperty:"cores",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate53.errors : vErrors.concat(validate53.errors);
errors = vErrors.length;
}
}
if(data75.load !== undefined){
let data78 = data75.load;
if(data78 && typeof data78 == "object" && !Array.isArray(data78)){
for(const key8 in data78){
if(!(((((key8 === "rate") || (key8 === "duration")) || (key8 === "segment")) || (key8 === "count")) || (key8 === "bursts"))){
const err109 = {instancePath:instancePath+"/ci/load",schemaPath:"#/properties/ci/properties/load/additionalProperties",keyword:"additionalProperties",params:{additionalProperty: key8},message:"must NOT have additional properties",schema:false,parentSchema:schema19.properties.ci.properties.load,data:data78};
if(vErrors === null){
vErrors = [err109];
}
else {
vErrors.push(err109);
}
errors++;
}
}
if(data78.rate !== undefined){
if(!(validate71(data78.rate, {instancePath:instancePath+"/ci/load/rate",parentData:data78,parentDataProperty:"rate",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate71.errors : vErrors.concat(validate71.errors);
errors = vErrors.length;
}
}
if(data78.duration !== undefined){
if(!(validate74(data78.duration, {instancePath:instancePath+"/ci/load/duration",parentData:data78,parentDataProperty:"duration",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data78.segment !== undefined){
if(!(validate74(data78.segment, {instancePath:instancePath+"/ci/load/segment",parentData:data78,parentDataProperty:"segment",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data78.count !== undefined){
if(!(validate78(data78.count, {instancePath:instancePath+"/ci/load/count",parentData:data78,parentDataProperty:"count",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate78.errors : vErrors.concat(validate78.errors);
errors = vErrors.length;
}
}
if(data78.bursts !== undefined){
if(!(validate78(data78.bursts, {instancePath:instancePath+"/ci/load/bursts",parentData:data78,parentDataProperty:"bursts",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate78.errors : vErrors.concat(validate78.errors);
errors = vErrors.length;
}
}
}
else {
const err110 = {instancePath:instancePath+"/ci/load",schemaPath:"#/properties/ci/properties/load/type",keyword:"type",params:{type: "object"},message:"must be object",schema:schema19.properties.ci.properties.load.type,parentSchema:schema19.properties.ci.properties.load,data:data78};
if(vErrors === null){
vErrors = [err110];
}
else {
vErrors.push(err110);
}
errors++;
}
}
if(data75.settle !== undefined){
if(!(validate74(data75.settle, {instancePath:instancePath+"/ci/settle",parentData:data75,parentDataProperty:"settle",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data75.faults !== undefined){
let data85 = data75.faults;
if(Array.isArray(data85)){
const len3 = data85.length;
for(let i3=0; i3<len3; i3++){
let data86 = data85[i3];
if(data86 && typeof data86 == "object" && !Array.isArray(data86)){
if(data86.name === undefined){
const err111 = {instancePath:instancePath+"/ci/faults/" + i3,schemaPath:"#/properties/ci/properties/faults/items/required",keyword:"required",params:{missingProperty: "name"},message:"must have required property '"+"name"+"'",schema:schema19.properties.ci.properties.faults.items.required,parentSchema:schema19.properties.ci.properties.faults.items,data:data86};
if(vErrors === null){
vErrors = [err111];
}
else {
vErrors.push(err111);
}
errors++;
}
for(const key9 in data86){
if(!((((((key9 === "name") || (key9 === "at")) || (key9 === "wait")) || (key9 === "heal_after")) || (key9 === "every")) || (key9 === "count"))){
const err112 = {instancePath:instancePath+"/ci/faults/" + i3,schemaPath:"#/properties/ci/properties/faults/items/additionalProperties",keyword:"additionalProperties",params:{additionalProperty: key9},message:"must NOT have additional properties",schema:false,parentSchema:schema19.properties.ci.properties.faults.items,data:data86};
if(vErrors === null){
vErrors = [err112];
}
else {
vErrors.push(err112);
}
errors++;
}
}
if(data86.name !== undefined){
if(!(validate87(data86.name, {instancePath:instancePath+"/ci/faults/" + i3+"/name",parentData:data86,parentDataProperty:"name",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate87.errors : vErrors.concat(validate87.errors);
errors = vErrors.length;
}
}
if(data86.at !== undefined){
if(!(validate74(data86.at, {instancePath:instancePath+"/ci/faults/" + i3+"/at",parentData:data86,parentDataProperty:"at",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data86.wait !== undefined){
if(!(validate74(data86.wait, {instancePath:instancePath+"/ci/faults/" + i3+"/wait",parentData:data86,parentDataProperty:"wait",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data86.heal_after !== undefined){
if(!(validate74(data86.heal_after, {instancePath:instancePath+"/ci/faults/" + i3+"/heal_after",parentData:data86,parentDataProperty:"heal_after",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data86.every !== undefined){
if(!(validate74(data86.every, {instancePath:instancePath+"/ci/faults/" + i3+"/every",parentData:data86,parentDataProperty:"every",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate74.errors : vErrors.concat(validate74.errors);
errors = vErrors.length;
}
}
if(data86.count !== undefined){
if(!(validate93(data86.count, {instancePath:instancePath+"/ci/faults/" + i3+"/count",parentData:data86,parentDataProperty:"count",rootData,dynamicAnchors}))){
vErrors = vErrors === null ? validate93.errors : vErrors.concat(validate93.errors);
errors = vErrors.length;
}
}
}
else {
const err113 = {instancePath:instancePath+"/ci/faults/" + i3,schemaPath:"#/properties/ci/properties/faults/items/type",keyword:"type",params:{type: "object"},message:"must be object",schema:schema19.properties.ci.properties.faults.items.type,parentSchema:schema19.properties.ci.properties.faults.items,data:data86};
if(vErrors === null){
vErrors = [err113];
}
else {
vErrors.push(err113);
}
errors++;
}
}
}
else {
const err114 = {instancePath:instancePath+"/ci/faults",schemaPath:"#/properties/ci/properties/faults/type",keyword:"type",params:{type: "array"},message:"must be array",schema:schema19.properties.ci.properties.faults.type,parentSchema:schema19.properties.ci.properties.faults,data:data85};
if(vErrors === null){
vErrors = [err114];
}
else {
vErrors.push(err114);
}
errors++;
}
}
}
else {
const err115 = {instancePath:instancePath+"/ci",schemaPath:"#/properties/ci/type",keyword:"type",params:{type: "object"},message:"must be object",schema:schema19.properties.ci.type,parentSchema:schema19.properties.ci,data:data75};
if(vErrors === null){
vErrors = [err115];
}
else {
vErrors.push(err115);
}
errors++;
}
}
}
else {
const err116 = {instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object",schema:schema19.type,parentSchema:schema19,data};
if(vErrors === null){
vErrors = [err116];
}
else {
vErrors.push(err116);
}
errors++;
}
validate52.errors = vErrors;
return errors === 0;
}
validate52.evaluated = {"props":true,"dynamicProps":false,"dynamicItems":false};

module.exports.schema = schema19;
