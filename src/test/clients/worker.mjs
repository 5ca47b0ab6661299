import { Client, Variables, logger } from "camunda-external-task-client-js";

const client = new Client({
  baseUrl: `${process.env.HITO_URL}/api/engine`,
  interceptors: (request) => ({ ...request, headers: { Authorization: `Bearer ${process.env.HITO_TOKEN}` } }),
  workerId: `accounting-${process.pid}`,
  asyncResponseTimeout: 20_000,
  use: logger,
});

client.subscribe("erp-cost-centre", async ({ task, taskService }) => {
  const { reference, amount } = task.variables.getAll();
  if (!amount) {
    await taskService.handleBpmnError(task, "NO_AMOUNT", "A cost centre needs a budget");
    return;
  }
  try {
    const results = await openCostCentre(reference, amount);
    await taskService.complete(task, new Variables().setAll(results));
  } catch (error) {
    await taskService.handleFailure(task, { errorMessage: error.message, retries: (task.retries ?? 3) - 1, retryTimeout: 60_000 });
  }
});

// Call your accounting system here.
async function openCostCentre(reference, amount) {
  return { costCentre: `CC-${reference}`, budgetAvailable: amount <= 500_000_000 };
}
