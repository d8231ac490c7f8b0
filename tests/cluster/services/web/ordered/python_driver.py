"""Makes the calls of a walk with the Python client."""

import asyncio

from quorumbook import ApiError, Quote, WebClient


async def drive(url, key, retry_seconds, steps):
    """Return the result of each step: its `status`, and its `code` or what its answer says."""
    tasks = []
    async with WebClient(url, key, retry_seconds=retry_seconds) as client:
        for step in steps:
            call = None
            if step["op"] == "pause":
                await asyncio.sleep(step["ms"] / 1_000)
            elif step["op"] == "wait":
                await asyncio.wait([tasks[step["target"]]])
            elif step["op"] == "abandon":
                if tasks[step["target"]] is not None:
                    tasks[step["target"]].cancel()
            else:
                call = _call(client, step, tasks)
            tasks.append(call and asyncio.create_task(call))
        await asyncio.gather(*filter(None, tasks), return_exceptions=True)
    return [_result(one) for one in tasks]


def _call(client, step, tasks):
    op = step["op"]
    if op == "place":
        terms = (step.get("title", step["market"]), "buy", "yes", step["price"], step["shares"])
        return client.place(*terms, group=step.get("group"))
    if op == "quote":
        return client.quote(
            [
                Quote(one["market"], "buy", "yes", one["price"], one["shares"])
                for one in step["orders"]
            ]
        )
    if op in {"amend", "cancel"}:
        target = tasks[step["target"]]
        if not target.done() or _result(target)["status"] != "accepted":
            return None
        number = target.result().order_id
        return (
            client.amend(number, shares=step["shares"]) if op == "amend" else client.cancel(number)
        )
    if op == "cancel_all":
        return client.cancel_all(step["market"])
    return (client.trigger_group if op == "trigger" else client.reset_group)(step["group"])


def _result(task):
    if task is None or task.cancelled():
        return {"status": "skipped" if task is None else "abandoned"}
    try:
        answer = task.result()
    except ApiError as error:
        return {"status": error.status, "code": error.code}
    fields = {name: getattr(answer, name, None) for name in ("log_index", "is_ordered")}
    return {"status": "accepted", **fields}
