package org.hito.journey;

import java.io.ByteArrayOutputStream;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.hito.testing.ChangedProcess;
import org.hito.testing.WebhookReceiver;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Continues the demonstration of a running Hito of the same version until work of every kind is open. It also adds the records
 * and the damaged states that the README lists. The arguments are Hito's port and this folder, from which it reads {@code input} and to
 * which it writes {@code issued.json} and {@code totals.json}.
 */
class OpenWork {

    private static final Clock CLOCK = Clock.system(ZoneId.of("America/Bogota"));

    private final ObjectNode issued = JsonMapper.shared().createObjectNode();
    private final Path input;
    private final String base;
    private final ApiClient client;
    private final Player player;

    private OpenWork(int port, Path folder) {
        input = folder.resolve("input");
        base = "http://127.0.0.1:" + port;
        client = new ApiClient(port);
        player = new Player(client, CLOCK);
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[1]);
        OpenWork work = new OpenWork(Integer.parseInt(arguments[0]), folder);
        String textile = work.initiative("Textil");
        String energy = work.initiative("Energ");
        work.begin("Agroindustria", 0);
        work.begin("Cafés Especiales", 1);
        work.begin("Industrias Creativas", 2);
        work.begin("Logística", 3);
        work.returned(work.begin("Moda Infantil", 0));
        work.next(work.initiative("Medicina"), "answer-remarks", Map.of());
        work.next(textile, "meet-condition", Map.of());
        work.enrolments(textile, energy);
        work.projects(textile, energy);
        work.sessions();
        work.draft(work.initiative("Agroindustria"));
        work.signIn();
        work.minutes();
        work.phones();
        work.corrected(work.initiative("Agroindustria"));
        work.secretVote();
        work.needs(energy);
        work.broughtIn();
        work.finding();
        work.erased();
        work.invited();
        work.teamwork(energy);
        work.modelRelease();
        work.tokens(energy);
        work.webhook();
        String avocado = work.movedIn();
        work.money(avocado);
        work.addedAction(energy);
        work.requests(avocado);
        work.visitAndComment(energy);
        work.recalled();
        work.projectInFormulation();
        work.annulledWorkbook();
        work.embeddedSubprocess();
        work.putAway();
        JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValue(folder.resolve("issued.json"), work.issued);
        JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValue(folder.resolve("totals.json"), work.totals());
    }

    /** An operating cluster with a project, indicators, plans and money. The council confirms its workbook. */
    private String movedIn() throws Exception {
        String initiative = importWorkbook("workbook-moved-in.xlsx").path("initiative").asString();
        confirmArrival(initiative);
        return initiative;
    }

    private JsonNode importWorkbook(String file) throws Exception {
        JsonNode preview = client.bring("director", "/api/workbook-imports", file, Files.readAllBytes(input.resolve(file))).must(201).body();
        return client.post("director", "/api/workbook-imports/" + preview.path("id").asString() + "/confirm", Map.of()).must(201).body();
    }

    private void confirmArrival(String initiative) {
        Player.COUNCIL.forEach(person -> work(person, initiative, Map.of()));
        JsonNode arrival = get("director", "/api/initiatives/" + initiative + "/arrival");
        check(arrival.path("confirmation").asString().equals("CONFIRMED"), arrival);
    }

    /** Mistakes are corrected or annulled, 2025 is closed, and the regional government gets its statement. */
    private void money(String initiative) throws Exception {
        String path = "/api/initiatives/" + initiative;
        JsonNode government = pledge(initiative, "Gobernación de Monteverde");
        String agreement = "/api/contributions/" + government.path("id").asString();
        correct("movement", movement(agreement + "/receipts", "2026-02-10", 5_000_000, "Segundo desembolso"),
                Map.of("amount", 50_000_000), "Faltaba un cero");
        correct("movement", movement(agreement + "/spendings", "2026-03-05", 9_800_000, "Estudio de mercado"),
                Map.of("amount", 8_900_000), "Cifras invertidas");
        annul("movement", movement(agreement + "/spendings", "2026-04-20", 3_000_000, "Pasajes"), "Es de otra iniciativa");

        String donation = pledge(initiative, "Fundación Los Guayacanes").path("id").asString();
        correct("contribution", donation, Map.of("amount", 65_000_000), "La carta dice 65 millones");
        client.post("director", "/api/contributions/" + donation + "/write-off",
                Map.of("amount", 15_000_000, "grounds", "La fundación redujo su presupuesto")).must(200);
        client.post("director", "/api/contributions/" + donation + "/reschedule",
                Map.of("due", "2027-06-30", "grounds", "Pagará el próximo semestre")).must(200);

        Map<String, Object> twice = new HashMap<>(Map.of("initiative", initiative, "contributor", "Fundación Los Guayacanes",
                "source", "PRIVATE", "form", "CASH", "amount", 25_000_000, "currency", "COP", "pledgedOn", "2026-05-04",
                "due", "2027-03-31", "purpose", "Donación repetida"));
        twice.put("project", option("record-contribution?initiative=" + initiative, "project"));
        annul("contribution", client.post("director", "/api/contributions", Map.of("data", twice)).must(201).body().path("id").asString(),
                "Se registró dos veces");

        String ledger = """
                Fecha,Tipo,Valor,Aportante,Concepto,Pagado a,Factura
                2026-06-12,Gasto,1200000,Gobernación de Monteverde,Alquiler del salón,Hotel La Ceiba,H-31
                """;
        JsonNode preview = client.bring("director", path + "/movements/imports", "contabilidad.csv", ledger.getBytes(StandardCharsets.UTF_8))
                .must(201).body();
        check(preview.at("/rows/0/outcome").asString().equals("NEW"), preview);
        client.post("director", path + "/movements/imports/" + preview.path("id").asString() + "/confirm",
                Map.of("digest", preview.path("digest"))).must(200);

        issued.set("closedYear", client.post("director", path + "/closed-years", Map.of("year", 2025)).must(201).body());
        issued.set("statement", client.post("director", "/api/actors/" + government.at("/organisation/id").asString() + "/statements",
                Map.of("from", "2026-01-01", "to", "2026-11-30")).must(201).body());
    }

    private JsonNode pledge(String initiative, String contributor) {
        return get("director", "/api/initiatives/" + initiative + "/funding").path("contributions").valueStream()
                .filter(it -> it.at("/organisation/name").asString().equals(contributor)).findFirst().orElseThrow();
    }

    private String movement(String path, String day, long amount, String concept) {
        return client.post("director", path, Map.of("data", Map.of("day", day, "amount", amount, "concept", concept))).must(200).body()
                .path("movements").valueStream().filter(it -> it.path("concept").asString().equals(concept))
                .findFirst().orElseThrow().path("id").asString();
    }

    private void correct(String type, String id, Map<String, Object> data, String grounds) {
        client.post("director", "/api/records/" + type + "/" + id + "/correct", Map.of("data", data, "grounds", grounds)).must(200);
    }

    private JsonNode annul(String type, String id, String grounds) {
        return client.post("director", "/api/records/" + type + "/" + id + "/annul", Map.of("grounds", grounds)).must(200).body();
    }

    /** The first option of a form's field. */
    private String option(String form, String key) {
        return get("director", "/api/forms/" + form).findParents("key").stream()
                .filter(it -> it.path("key").asString().equals(key)).findFirst().orElseThrow().at("/values/0/value").asString();
    }

    /** The council approved this plan in Hito. */
    private void addedAction(String initiative) {
        String today = LocalDate.now(CLOCK).toString();
        client.post("director", "/api/initiatives/" + initiative + "/actions", Map.of("data", Map.of(
                "name", "Rueda de cierre con compradores", "axis", "BUSINESS_DEVELOPMENT", "deliverable", "Lista de pedidos",
                "owner", "Juliana Tobón Prieto", "start", today, "end", today, "money", 6_000_000))).must(201);
    }

    /** One request was sent back to its requester, and one is before the council. */
    private void requests(String initiative) {
        request(initiative, "Visitar compradores en Róterdam", 9_000_000, "BACK", "Falta la cotización del hotel");
        request(initiative, "Llevar ocho productores a Berlín", 48_000_000, "APPROVE", "Está en el plan de exportación");
    }

    private void request(String initiative, String purpose, long cost, String verdict, String reasons) {
        client.post("professional", "/api/requests",
                Map.of("type", "trip", "initiative", initiative, "data", Map.of("purpose", purpose, "cost", cost))).must(201);
        Map<String, JsonNode> review = new HashMap<>(told("verdict", verdict));
        review.putAll(told("reasons", reasons));
        next(initiative, "review-trip", review);
    }

    /** A visit with a follow-up to-do, and the director's comment for the management report. */
    private void visitAndComment(String initiative) {
        String path = "/api/initiatives/" + initiative;
        LocalDate today = LocalDate.now(CLOCK);
        client.post("director", path + "/interactions", Map.of("data", Map.of(
                "firm", option("record-interaction?initiative=" + initiative, "firm"), "kind", "VISIT", "day", today.toString(),
                "subject", "Planta nueva", "followUp", "Enviar la lista de laboratorios", "followUpDue", today.plusDays(15).toString()))).must(201);
        client.post("director", path + "/report-comments", Map.of("data", Map.of("day", today.toString(), "text", "El año cierra con más pedidos")))
                .must(201);
    }

    /** The director recalls the first milestone before anybody has voted. */
    private void recalled() {
        String initiative = begin("Turismo de Naturaleza", 0);
        submit(initiative);
        client.post("director", "/api/rounds/" + player.newestRound(initiative) + "/recall", Map.of("grounds", "Falta un anexo")).must(200);
    }

    /** Damaged: the last form of a project that was moved in at the formulation stage fails with an incident. */
    private void projectInFormulation() throws Exception {
        String initiative = importWorkbook("workbook-project-in-formulation.xlsx").path("initiative").asString();
        confirmArrival(initiative);
        try {
            next(initiative, "formulate-project", Map.of());
        } catch (AssertionError expected) {
            System.out.println(expected.getMessage());
        }
        JsonNode incidents = get("admin", "/api/incidents");
        check(incidents.size() == 1 && incidents.at("/0/initiative").asString().equals(initiative), incidents);
    }

    /** Damaged: the annulment deletes the project, but keeps the initiative and the firm's pledge to that project. */
    private void annulledWorkbook() throws Exception {
        JsonNode imported = importWorkbook("workbook-annul-firm-pledge.xlsx");
        JsonNode annulment = annul("import", imported.path("import").asString(), "Era el libro de otra cámara");
        check(!annulment.path("kept").isEmpty(), annulment);
        issued.set("annulledWorkbook", annulment);
    }

    /** Damaged: after the catch-up task in a new embedded subprocess, the initiative's next step is open twice. */
    private void embeddedSubprocess() throws Exception {
        String initiative = begin("Cerámica del Carmen", 0);
        workUntil(initiative, "benchmark-experiences");
        Map<String, byte[]> files = new TreeMap<>();
        for (String name : List.of("bpmn/creation/phase-mobilisation.bpmn", "forms/creation/con.form")) {
            files.put(name, Files.readAllBytes(input.resolve("embedded-subprocess-catch-up").resolve(name)));
        }
        migrate(initiative, activate(files, "La cámara quiere consultar a los gremios"));
        check(work("secretary", initiative, Map.of()), "No catch-up task");
        List<String> open = player.tasks("director", initiative).stream().map(it -> it.path("definition").asString()).toList();
        check(open.equals(List.of("benchmark-experiences", "benchmark-experiences")), open);
    }

    /** The money of every initiative and the spending of every project, as the release reports them. */
    private ObjectNode totals() {
        ObjectNode totals = JsonMapper.shared().createObjectNode();
        for (JsonNode initiative : get("auditor", "/api/initiatives?limit=100").path("items")) {
            String id = initiative.path("id").asString();
            totals.withObjectProperty("initiatives").set(id, get("auditor", "/api/initiatives/" + id + "/status").path("money"));
        }
        for (JsonNode project : get("auditor", "/api/projects?limit=100").path("items")) {
            String id = project.path("id").asString();
            JsonNode spent = get("auditor", "/api/projects/" + id).at("/budget/spent");
            if (spent.asDouble(0) > 0) {
                totals.withObjectProperty("projects").set(id, spent);
            }
        }
        return totals;
    }

    private JsonNode get(String person, String path) {
        return client.get(person, path).must(200).body();
    }

    private static void check(boolean expected, Object actual) {
        if (!expected) {
            throw new AssertionError(actual);
        }
    }

    /** A to-do with a comment, and a saved view of the inbox. */
    private void teamwork(String initiative) {
        String todo = client.post("director", "/api/initiatives/" + initiative + "/todos", Map.of("data", Map.of(
                "title", "Confirmar el auditorio", "assignee", person("professional"), "due", LocalDate.now(CLOCK).plusDays(20).toString())))
                .must(201).body().path("id").asString();
        client.post("professional", "/api/comments/todos/" + todo, Map.of("text", "Ya pedí la cotización")).must(201);
        client.post("director", "/api/inbox/views", Map.of("name", "Esta semana", "due", "WEEK")).must(201);
    }

    /**
     * The council approves a release that adds a legal review and an external task to phase II. "Cacao" has passed that point when it
     * is migrated, so it gets a catch-up task. "Lácteos" and "Miel" are migrated earlier in the phase, and then wait for the external task.
     */
    private void modelRelease() throws Exception {
        String cocoa = begin("Cacao del Magdalena", 1);
        workUntil(cocoa, "submit-milestone");
        String dairy = begin("Lácteos del Norte", 1);
        workUntil(dairy, "write-narrative");
        String honey = begin("Miel del Suroeste", 1);
        workUntil(honey, "write-narrative");
        client.post("admin", "/api/task-groups", Map.of("data", Map.of(
                "name", "Oficina jurídica", "key", "juridica", "members", List.of("secretary")))).must(201);

        String release = activate(changedStrategy(), "La cámara exige un concepto jurídico");
        List.of(cocoa, dairy, honey).forEach(initiative -> migrate(initiative, release));
        for (String initiative : List.of(dairy, honey)) {
            next(initiative, "write-narrative", Map.of());
            work("secretary", initiative, Map.of());
        }
    }

    /** Returns the id of a new release, which the council has approved. It has the files of the active release and the added ones. */
    private String activate(Map<String, byte[]> added, String grounds) throws Exception {
        String active = "/api/model-releases/" + get("admin", "/api/model-releases").path("items").valueStream()
                .filter(it -> it.path("status").asString().equals("ACTIVE")).findFirst().orElseThrow().path("id").asString();
        Map<String, byte[]> files = new TreeMap<>();
        for (JsonNode name : get("admin", active).path("files")) {
            files.put(name.asString(), client.bytes("admin", active + "/file?name=" + name.asString()));
        }
        files.putAll(added);
        JsonNode draft = client.bring("admin", "/api/model-releases", "release.zip", zip(files)).must(201).body();
        if (!draft.path("problems").isEmpty()) {
            throw new AssertionError(draft.toString());
        }
        String release = draft.path("id").asString();
        String path = "/api/model-releases/" + release;
        String round = client.post("admin", path + "/submit", Map.of("grounds", grounds))
                .must(200).body().path("round").asString();
        for (String person : Player.COUNCIL) {
            if (client.get("admin", path).must(200).body().path("status").asString().equals("SUBMITTED")) {
                client.put(person, "/api/rounds/" + round + "/ballot", Map.of("data", Map.of("vote", "APPROVE"))).must(200);
            }
        }
        client.post("admin", path + "/activate", Map.of()).must(200);
        issued.putObject("release").put("id", release).put("hash", client.get("admin", path).must(200).body().path("hash").asString());
        return release;
    }

    private void migrate(String initiative, String release) {
        client.post("director", "/api/initiatives/" + initiative + "/migration",
                Map.of("release", release, "grounds", "Rige el nuevo proceso", "skipped", "CATCH_UP")).must(200);
    }

    private void workUntil(String initiative, String definition) {
        while (!tasks(initiative, any -> true).path("definition").asString().equals(definition)) {
            work("director", initiative, Map.of());
        }
    }

    private static Map<String, byte[]> changedStrategy() {
        ChangedProcess process = new ChangedProcess("creation/phase-strategy")
                .step("UserTask_WriteNarrative", "legal-review", "camunda:candidateGroups=\"juridica\" camunda:dueDate=\"P5D\"")
                .reminder("Task_legal-review", "P3D", "remindDelegate", "")
                .replace("sourceRef=\"Task_legal-review\"", "sourceRef=\"ServiceTask_Erp\"")
                .replace("<bpmn:outgoing>Flow_WriteNarrative_SubmitMilestone<", "<bpmn:outgoing>To_Erp<")
                .replace("<bpmn:userTask id=\"UserTask_SubmitMilestone\"", """
                        <bpmn:serviceTask id="ServiceTask_Erp" name="Crear centro de costo" camunda:type="external" camunda:topic="erp-cost-centre">
                          <bpmn:extensionElements><camunda:inputOutput>
                            <camunda:inputParameter name="reference">${initiativeReference}</camunda:inputParameter>
                            <camunda:outputParameter name="costCentre">${costCentre}</camunda:outputParameter>
                          </camunda:inputOutput></bpmn:extensionElements>
                          <bpmn:incoming>To_Erp</bpmn:incoming><bpmn:outgoing>Flow_WriteNarrative_SubmitMilestone</bpmn:outgoing>
                        </bpmn:serviceTask>
                        <bpmn:sequenceFlow id="To_Erp" sourceRef="Task_legal-review" targetRef="ServiceTask_Erp"/>
                        <bpmn:userTask id="UserTask_SubmitMilestone\"""");
        return process.bytes();
    }

    private static byte[] zip(Map<String, byte[]> files) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    /** A person's token, a revoked one, one that is limited to an area, and the tokens of two service accounts. */
    private void tokens(String initiative) throws Exception {
        ObjectNode tokens = issued.putObject("tokens");
        tokens.set("personal", token("director", Map.of("name", "Tablero", "scope", "WRITE")).path("token"));
        JsonNode revoked = token("director", Map.of("name", "Equipo perdido", "scope", "WRITE"));
        client.ask("director", "DELETE", "/api/tokens/" + revoked.path("id").asString()).must(204);
        tokens.set("revoked", revoked.path("token"));
        tokens.set("finance", token("director", Map.of("name", "Contabilidad", "scope", "WRITE", "areas", List.of("FINANCE"))).path("token"));
        String reports = account(Map.of("name", "Informes", "roles", List.of("PROFESSIONAL"), "initiatives", List.of(initiative)));
        tokens.set("reports", token("admin", Map.of("name", "Power BI", "scope", "READ", "serviceAccount", reports)).path("token"));
        tokens.set("worker", token("admin", Map.of("name", "Centros de costo", "scope", "WORKER", "topics", List.of("erp-cost-centre"),
                "serviceAccount", account(Map.of("name", "Contabilidad")))).path("token"));
    }

    private String account(Map<String, Object> body) {
        return client.post("admin", "/api/service-accounts", body).must(201).body().path("id").asString();
    }

    private JsonNode token(String person, Map<String, Object> body) throws Exception {
        String basic = Base64.getEncoder().encodeToString((person + ":hito-demo").getBytes(StandardCharsets.UTF_8));
        JsonNode token = JsonMapper.shared().readTree(HttpClient.newHttpClient().send(
                HttpRequest.newBuilder(URI.create(base + "/api/tokens"))
                        .header("Authorization", "Basic " + basic)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(body)))
                        .build(),
                BodyHandlers.ofString()).body());
        if (!token.has("token")) {
            throw new AssertionError(token.toString());
        }
        return token;
    }

    /** One event is delivered and one fails. The webhook is then paused, so that a copy of the data sends nothing. */
    private void webhook() throws Exception {
        try (WebhookReceiver receiver = new WebhookReceiver()) {
            JsonNode created = client.post("admin", "/api/webhooks",
                    Map.of("name", "CRM", "url", receiver.url(), "types", List.of("hito.initiative.registered"))).must(201).body();
            String path = "/api/webhooks/" + created.path("id").asString();
            begin("Madera y Muebles", 0);
            awaitAttempt(path + "/deliveries?state=DELIVERED");
            receiver.answer(503);
            begin("Cuero y Calzado", 0);
            JsonNode pending = awaitAttempt(path + "/deliveries?state=PENDING");
            client.post("admin", path + "/pause", Map.of()).must(200);
            issued.putObject("webhook").put("id", created.path("id").asString()).put("url", receiver.url())
                    .put("secret", created.path("secret").asString()).put("pendingEvent", pending.path("eventId").asString());
        }
    }

    private JsonNode awaitAttempt(String deliveries) throws InterruptedException {
        for (int i = 0; i < 100; i++) {
            JsonNode delivery = client.get("admin", deliveries).must(200).body().at("/items/0");
            if (delivery.path("attempts").asInt(0) > 0) {
                return delivery;
            }
            Thread.sleep(200);
        }
        throw new AssertionError("No attempt in " + deliveries);
    }

    /** It came in at its third phase, and its council has not confirmed it yet. */
    private void broughtIn() {
        Map<String, JsonNode> told = new HashMap<>(told("name", "Flores del Oriente"));
        told.putAll(told("phase", "STRUCTURING"));
        JsonNode form = client.get("director", "/api/forms/bring-in-initiative").must(200).body();
        ObjectNode data = new SchemaFiller(() -> "", told, CLOCK).fill(form);
        data.put("decidedM1", "2024-03-11").put("decidedByM1", "Junta de la Cámara del Sur").put("decidedM2", "2025-06-02");
        client.post("director", "/api/initiatives/brought-in", Map.of("data", data)).must(201);
    }

    /** The director has to answer it. */
    private void finding() {
        client.post("auditor", "/api/findings", Map.of("data", Map.of(
                "title", "Falta un recibo", "words", "El gasto de marzo no tiene recibo",
                "owner", person("director"), "due", "2199-03-01"))).must(201);
    }

    /** Somebody whose data were erased on request. */
    private void erased() {
        client.post("admin", "/api/people", Map.of("username", "rosa", "displayName", "Rosa Elena Arbeláez",
                "email", "rosa@example.org", "roles", List.of("DIRECTOR"))).must(201);
        client.post("admin", "/api/people/" + person("rosa") + "/erasure", Map.of("ground", "REQUEST")).must(204);
    }

    /** The auditor has seen what was solved. */
    private void putAway() {
        client.post("auditor", "/api/audit/alarms/put-away", Map.of()).must(204);
    }

    private void invited() {
        client.post("admin", "/api/invitations", Map.of("displayName", "Elvira Montoya", "email", "", "roles", List.of("PROFESSIONAL"))).must(201);
    }

    private String person(String username) {
        return client.get("admin", "/api/people?limit=100").must(200).body().path("items").valueStream()
                .filter(it -> it.path("username").asString().equals(username)).findFirst().orElseThrow().path("id").asString();
    }

    /** Two of seven have voted in secret: what they chose is known to nobody yet. */
    private void secretVote() {
        String body = "/api/bodies/" + client.get("secretary", "/api/bodies?limit=100").must(200).body().path("items").valueStream()
                .filter(it -> it.path("name").asString().startsWith("Consejo Promotor"))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asString();
        Map<String, Object> rule = new HashMap<>();
        client.get("admin", body + "/rules").must(200).body().at("/items/0/settings").properties()
                .forEach(it -> rule.put(it.getKey(), it.getValue()));
        rule.putAll(Map.of("secretBallot", true, "choicesInWriting", true));
        client.post("admin", body + "/rules", Map.of("from", LocalDate.now(CLOCK).toString(), "settings", rule)).must(201);
        Map<String, Object> data = Map.of("title", "Sede de la feria", "text", "Se pide elegir la sede.", "about", "OTHER", "places", 1,
                "options", List.of(Map.of("name", "Plaza Mayor"), Map.of("name", "Rionegro")),
                "by", "MOST_VOTES", "tie", "NOBODY", "way", "WRITING", "ballot", "SECRET");
        String round = client.post("secretary", body + "/choices", Map.of("data", data)).must(201).body().path("round").asString();
        for (String person : List.of("chair", "council1")) {
            client.put(person, "/api/rounds/" + round + "/ballot", Map.of("data", Map.of("option", "2"))).must(200);
        }
    }

    /** One that nobody has answered yet. */
    private void needs(String initiative) {
        JsonNode form = client.get("director", "/api/forms/record-need?initiative=" + initiative).must(200).body();
        client.post("director", "/api/initiatives/" + initiative + "/needs",
                Map.of("data", new SchemaFiller(() -> "", told("what", "Un laboratorio que certifique transformadores"), CLOCK).fill(form))).must(201);
    }

    private void phones() {
        for (String person : Set.of("director", "chair")) {
            client.post(person, "/api/calendar/address", Map.of()).must(201);
        }
    }

    /** The registration is taken up again, with what it said and a reason. */
    private void corrected(String initiative) {
        String path = "/api/initiatives/" + initiative + "/dossier/register-initiative/correction";
        Map<String, Object> data = new HashMap<>();
        client.get("director", path).must(200).body().path("data").properties().forEach(it -> data.put(it.getKey(), it.getValue()));
        Set.of("plannedM1", "plannedM2", "plannedM3", "plannedM4", "professional", "secretary").forEach(data::remove);
        data.put("opportunity", "Vender frutas procesadas en tres países vecinos");
        data.put("correctionGrounds", "El estudio nombra otros mercados");
        client.post("director", path, Map.of("data", data)).must(200);
    }

    private String initiative(String name) {
        return client.get("director", "/api/initiatives?q=" + name)
                .must(200)
                .body()
                .at("/items/0/id")
                .asString();
    }

    /** An initiative that has so many phases behind it. */
    private String begin(String name, int phases) {
        ObjectNode data = new SchemaFiller(() -> "", told("name", name), CLOCK)
                .fill(client.get("director", "/api/forms/register-initiative")
                        .must(200)
                        .body());
        String id = client.post("director", "/api/initiatives", Map.of("data", data))
                .must(201)
                .body()
                .path("id")
                .asString();
        for (int phase = 0; phase < phases; phase++) {
            submit(id);
            Player.COUNCIL.forEach(person -> work(person, id, Map.of()));
        }
        return id;
    }

    private void returned(String initiative) {
        submit(initiative);
        Map<String, JsonNode> vote = new HashMap<>(told("vote", "RETURN"));
        vote.putAll(told("grounds", "Faltan las cifras de exportación"));
        Player.COUNCIL.forEach(person -> work(person, initiative, vote));
    }

    private void submit(String initiative) {
        while (Player.TEAM.stream().anyMatch(person -> work(person, initiative, Map.of()))) {
            // until the council has it
        }
    }

    private boolean work(String person, String initiative, Map<String, JsonNode> told) {
        List<JsonNode> open = player.tasks(person, initiative);
        open.stream().findFirst().ifPresent(task -> player.complete(person, initiative, task, told));
        return !open.isEmpty();
    }

    private void next(String initiative, String definition, Map<String, JsonNode> told) {
        player.complete(
                "director",
                initiative,
                tasks(initiative, it -> it.path("definition").asString().equals(definition)),
                told);
    }

    private JsonNode tasks(String initiative, Predicate<JsonNode> which) {
        return player.tasks("director", initiative).stream()
                .filter(which)
                .findFirst()
                .orElseThrow();
    }

    /** One to decide on, and one of a firm that takes part elsewhere. */
    private void enrolments(String one, String other) {
        List<String> firms = client.get("director", "/api/actors?kind=FIRM&limit=100")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .map(it -> it.path("taxId").asString(""))
                .filter(it -> !it.isEmpty())
                .toList();
        enrol(one, firms.get(0));
        next(one, "decide-enrolment", Map.of());
        enrol(one, firms.get(1));
        enrol(other, firms.get(0));
    }

    private void enrol(String initiative, String taxId) {
        client.post(
                        "director",
                        "/api/initiatives/" + initiative + "/enrolments",
                        Map.of("data", Map.of("taxId", taxId, "chainLink", "RAW_MATERIAL")))
                .must(201);
    }

    /** A project before each kind of work, one before its council and one before its advisers. */
    private void projects(String initiative, String advised) {
        project(initiative, "Idea por ajustar", "GO", "RECYCLE");
        project(initiative, "Revisión por hacer", "GO");
        project(initiative, "Cancelado por error", "GO", "KILL");
        complete(initiative, project(initiative, "Fuera del alcance", "GO"), told("purpose", "JOBS"));
        complete(initiative, project(initiative, "De una sola empresa", "GO"), told("severalFirms", false));
        project(initiative, "Formulación por hacer", "GO", "GO");
        project(initiative, "Avance por informar", "GO", "GO", "GO");
        project(initiative, "Resultados por informar", "GO", "GO", "GO", "GO");
        complete(initiative, project(initiative, "Ante el Consejo Promotor", "GO", "GO"), Map.of());
        complete(advised, project(advised, "Ante el Consejo Asesor", "GO", "GO"), Map.of());
    }

    private String project(String initiative, String name, String... gates) {
        Map<String, JsonNode> told = new HashMap<>(told("name", name));
        if (name.endsWith("Promotor")) {
            told.putAll(told("executionEstimate", 2_000_000_000L));
        }
        String id = player.propose("director", initiative, told);
        for (String gate : gates) {
            while (!task(initiative, id).path("definition").asString().equals("decide-gate")) {
                complete(initiative, id, Map.of());
            }
            complete(initiative, id, told("decision", gate));
        }
        return id;
    }

    private JsonNode task(String initiative, String project) {
        return tasks(
                initiative, it -> it.path("project").path("id").asString("").equals(project));
    }

    private void complete(String initiative, String project, Map<String, JsonNode> told) {
        player.complete("director", initiative, task(initiative, project), told);
    }

    /** One convened, one with a point to open, one with a point before the council, one to close. */
    private void sessions() {
        session("Para la próxima sesión");
        begun(session("Por abrir"));
        String voting = begun(session("En votación"));
        client.post("secretary", voting + "/items/1/open", Map.of()).must(200);
        String round = client.get("chair", voting).body().at("/agenda/0/round").asString();
        client.put("chair", "/api/rounds/" + round + "/ballot", Map.of("data", Map.of("vote", "APPROVE")))
                .must(200);
        leaveOut(begun(session("Dejado fuera")));
    }

    private void leaveOut(String session) {
        client.post(
                        "secretary",
                        session + "/items/1/leave-out",
                        Map.of("grounds", "Falta el estudio de costos", "then", "ANOTHER_SESSION"))
                .must(200);
    }

    private String session(String point) {
        JsonNode form =
                client.get("secretary", "/api/forms/convene-session").must(200).body();
        Map<String, Object> data = new HashMap<>();
        form.path("data").properties().forEach(it -> data.put(it.getKey(), it.getValue()));
        data.remove("items");
        form.at("/schema/components")
                .valueStream()
                .filter(it ->
                        Set.of("body", "secretary").contains(it.path("key").asString("")))
                .forEach(it -> data.put(it.path("key").asString(), it.at("/values/0/value")));
        data.putAll(Map.of("minutes", 90, "mode", "MIXED", "place", "Sala 3", "time", "09:00", "notice", "Por correo"));
        data.put("others", List.of(Map.of("title", point, "text", "Se pide al consejo decidirlo")));
        return "/api/sessions/"
                + client.post("secretary", "/api/sessions", Map.of("data", data))
                        .must(201)
                        .body()
                        .path("id")
                        .asString();
    }

    private String begun(String session) {
        client.post(
                        "secretary",
                        session + "/attendance",
                        Map.of("data", Map.of("seats", Collections.nCopies(7, Map.of("mode", "IN_PERSON")))))
                .must(200);
        return session;
    }

    /** A draft, and minutes that are signed: with them goes a checkpoint of the whole trail. */
    private void minutes() throws Exception {
        String draft = closed("Del acta en borrador");
        String signed = closed("Del acta firmada");
        client.post("chair", signed + "/approve", Map.of()).must(200);
        for (String person : List.of("secretary", "chair")) {
            client.post(
                            person,
                            signed + "/signatures",
                            Map.of("password", "hito-demo", "statement", "Leí el acta y dice lo que pasó."))
                    .must(200);
        }
        client.get("chair", draft).must(200);
        JsonNode minutes = client.get("chair", signed).must(200).body();
        ObjectNode known = issued.putObject("minutes");
        List.of("id", "digest", "checkpoint", "signatures").forEach(key -> known.set(key, minutes.path(key)));
        known.put("pdfSha256", HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(client.bytes("chair", signed + "/pdf"))));
    }

    private String closed(String point) {
        String session = begun(session(point));
        leaveOut(session);
        client.post("secretary", session + "/close", Map.of()).must(200);
        String id = session.substring(session.lastIndexOf('/') + 1);
        return "/api/minutes/"
                + client.get("secretary", "/api/minutes?limit=100")
                        .must(200)
                        .body()
                        .path("items")
                        .valueStream()
                        .filter(it -> it.path("session").asString().equals(id))
                        .findFirst()
                        .orElseThrow()
                        .path("id")
                        .asString();
    }

    /** Answers that somebody has begun to write. */
    private void draft(String initiative) {
        client.put(
                        "director",
                        "/api/forms/propose-project/draft?initiative=" + initiative,
                        Map.of("data", Map.of("name", "Red de talleres")))
                .must(204);
    }

    /** The director stays signed in. */
    private void signIn() throws Exception {
        HttpClient browser =
                HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
        String page = browser.send(
                        HttpRequest.newBuilder(URI.create(base + "/sign-in")).build(), BodyHandlers.ofString())
                .body();
        Matcher token = Pattern.compile("name=\"_csrf\"[^>]*value=\"([^\"]+)\"").matcher(page);
        String form = "username=director&_csrf="
                + (token.find() ? URLEncoder.encode(token.group(1), StandardCharsets.UTF_8) : "");
        browser.send(
                HttpRequest.newBuilder(URI.create(base + "/sign-in/demo"))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString(form))
                        .build(),
                BodyHandlers.discarding());
        int status = browser.send(
                        HttpRequest.newBuilder(URI.create(base + "/me")).build(), BodyHandlers.discarding())
                .statusCode();
        if (status != 200) {
            throw new AssertionError("Nobody is signed in: " + status);
        }
    }

    private static Map<String, JsonNode> told(String key, Object value) {
        return Map.of(key, JsonMapper.shared().valueToTree(value));
    }
}
