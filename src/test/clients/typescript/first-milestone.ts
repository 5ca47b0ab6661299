// Registers an initiative in the demonstration and completes tasks until the council has approved its first milestone.
import { connect, createToken, ok } from "./client.js";
import { fill } from "./fill-form.js";

type Client = ReturnType<typeof connect>;

const OTHERS = ["professional", "secretary", "chair", "council1", "council2", "council3", "council4", "council5", "council6"];

const director = await signIn("director");
const people = [director];
for (const username of OTHERS) {
  people.push(await signIn(username));
}

const registration = ok(await director.GET("/api/forms/{formId}", { params: { path: { formId: "register-initiative" } } }));
const data = await fill(registration.schema.components, registration.data);
let initiative = ok(await director.POST("/api/initiatives", { body: { data } }));

while (initiative.milestones[0].status !== "APPROVED") {
  await completeNextTask();
  initiative = ok(await director.GET("/api/initiatives/{id}", { params: { path: { id: initiative.id } } }));
}
console.log(initiative.id);

async function signIn(username: string): Promise<Client> {
  return connect(await createToken(username, "hito-demo", "WRITE"));
}

async function completeNextTask(): Promise<void> {
  for (const person of people) {
    const task = ok(await person.GET("/api/tasks", { params: { query: { initiative: initiative.id } } })).items.at(0);
    if (task) {
      const params = { path: { id: task.id } };
      const form = ok(await person.GET("/api/tasks/{id}/form", { params }));
      const data = await fill(form.schema.components, form.data, () => upload(person));
      ok(await person.POST("/api/tasks/{id}/complete", { params, body: { data } }));
      return;
    }
  }
  throw new Error(`Nobody has a task, and the milestone is ${initiative.milestones[0].status}`);
}

async function upload(person: Client): Promise<string> {
  const file = "Evidence of the step\n";
  const multipart = new FormData();
  multipart.set("file", new Blob([file]), "evidence.txt");
  const params = { query: { initiative: initiative.id } };
  return ok(await person.POST("/api/documents", { params, body: { file }, bodySerializer: () => multipart })).id;
}
