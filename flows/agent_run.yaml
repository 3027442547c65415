# One run of an AI agent: a plan, any number of tool calls, then a result or a failure.
type: agent_run
initial: new
states:
  new:      { on: { planned: thinking } }
  thinking: { on: { tool_called: waiting, finished: finished, failed: failed } }
  waiting:  { on: { tool_returned: thinking, failed: failed } }
  finished: { final: true }
  failed:   { final: true }
events:
  planned:
    1: { type: object, properties: { goal: { type: string }, steps: { type: array } } }
  tool_called:
    1: { type: object, required: [tool], properties: { tool: { type: string }, arguments: { type: object } } }
projection: merge
