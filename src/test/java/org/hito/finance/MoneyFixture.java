package org.hito.finance;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.closure.ClosureOutcome;
import org.hito.operation.closing.ClosureOpenItems;
import org.hito.operation.closing.WindUpInitiative;
import org.hito.organisation.register.KnownFirm;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.Budget;
import org.hito.project.register.ExpectedResult;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.Idea;
import org.hito.project.register.Intervention;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.Projects;
import org.hito.project.register.Proposal;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A test fixture: creates an initiative, and records its pledges, receipts and expenses through the REST API as its
 * director.
 */
public final class MoneyFixture {

    public static final String GROUNDS = "Error de digitación.";

    /** What the first gate of each project has released. */
    public static final long RELEASED = 50_000_000;

    private static final Set<String> MONEY = Set.of(
            "contribution",
            "receipt",
            "expense",
            "spending",
            "annulment",
            "charge",
            "payment",
            "closed-year",
            "expense-assignment",
            "peso-value",
            "late-entry");

    public final Api api;
    public final Stage stage;
    public final LocalDate today;

    private final CreationFixture fixture;
    private final ApplicationContext context;

    public MoneyFixture(ApplicationContext context) {
        this(context, context.getBean(CreationFixture.class).registered());
    }

    /** For an initiative that exists. */
    public MoneyFixture(ApplicationContext context, Stage stage) {
        this.context = context;
        this.fixture = context.getBean(CreationFixture.class);
        this.api = new Api(context.getBean(MockMvc.class), context.getBean(As.class));
        this.stage = stage;
        this.today = context.getBean(CommunityCalendar.class).today();
    }

    public String path() {
        return "/api/initiatives/" + stage.initiative();
    }

    public UUID member(String role) {
        return fixture.member(stage, role);
    }

    /** A project whose first gate released {@link #RELEASED} three years ago. */
    public String project() {
        Projects projects = context.getBean(Projects.class);
        Instant released = context.getBean(CommunityCalendar.class).startOf(today.minusYears(3));
        Proposal proposal = new Proposal(
                stage.initiative(),
                null,
                new Idea("Marca", ProjectKind.TRADE, "s", "t", Intervention.ONE_TO_ONE, "b"),
                List.of(ExpectedResult.promised("r", "i", BigDecimal.ZERO, BigDecimal.ONE)),
                Budget.estimated(BigDecimal.valueOf(RELEASED), BigDecimal.ONE, BigDecimal.TEN, BigDecimal.ONE));
        return fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> {
                    UUID id = projects.add(proposal, stage.director()).id();
                    projects.change(id, it -> {
                        it.decide(GateOutcome.GO, null, true, released);
                        return it;
                    });
                    return projects.enter(id, Gate.G1, Gate.G0).id().toString();
                }));
    }

    /** Sets columns of a project directly, such as {@code status = 'KILLED'}. */
    public void setProject(String project, String assignments) {
        context.getBean(JdbcClient.class)
                .sql("UPDATE project SET " + assignments + " WHERE id = ?::uuid")
                .param(project)
                .update();
    }

    /** A new organisation, with its {@code id} and {@code name}. */
    public JsonNode organisation(String kind) {
        return submit(201, "/api/actors", Map.of("name", "Fondo " + UUID.randomUUID(), "kind", kind));
    }

    /** The answers for a pledge of cash in pesos to the initiative, made three years ago and due in a month. {@code changes} holds keys and values. */
    public Map<String, Object> pledgeData(long amount, Object... changes) {
        Map<String, Object> data = new HashMap<>(Map.of(
                "initiative",
                stage.initiative(),
                "project",
                "INITIATIVE",
                "contributor",
                "Alcaldía " + stage.initiative(),
                "source",
                "LOCAL",
                "form",
                "CASH",
                "amount",
                amount,
                "currency",
                "COP",
                "due",
                today.plusMonths(1),
                "pledgedOn",
                today.minusYears(3),
                "purpose",
                "Estudios"));
        return with(data, changes);
    }

    public String pledge(long amount, Object... changes) {
        return submit(201, "/api/contributions", pledgeData(amount, changes))
                .path("id")
                .asString();
    }

    /** The answers for a receipt or a direct expense of today. */
    public Map<String, Object> entryData(long amount, Object... changes) {
        return with(new HashMap<>(Map.of("day", today, "amount", amount, "concept", "Giro")), changes);
    }

    /** Returns the id of the entry. */
    public String receive(String pledge, long amount, Object... changes) {
        return move(pledge, "receipts", entryData(amount, changes));
    }

    public String spend(String pledge, long amount, Object... changes) {
        return move(pledge, "spendings", entryData(amount, changes));
    }

    private String move(String pledge, String kind, Map<String, Object> data) {
        List<String> before = contribution(pledge).path("movements").findValuesAsString("id");
        return submit(200, "/api/contributions/" + pledge + "/" + kind, data)
                .path("movements")
                .findValuesAsString("id")
                .stream()
                .filter(it -> !before.contains(it))
                .findFirst()
                .orElseThrow();
    }

    public Map<String, Object> sharedData(long amount, Object... changes) {
        return with(
                new HashMap<>(Map.of(
                        "spentOn",
                        today,
                        "amount",
                        amount,
                        "concept",
                        "Feria",
                        "payee",
                        "Imprenta",
                        "purpose",
                        "EVENTS")),
                changes);
    }

    /** Records a shared expense, and returns its id. */
    public String spendShared(String project, long amount, Object... changes) {
        return submit(201, "/api/projects/" + project + "/spendings", sharedData(amount, changes))
                .path("id")
                .asString();
    }

    public JsonNode correct(int status, String type, String id, Object... changes) {
        Map<String, Object> body = Map.of("data", with(new HashMap<>(), changes), "grounds", GROUNDS);
        return post(status, "/api/records/" + type + "/" + id + "/correct", body);
    }

    public JsonNode annul(int status, String type, String id) {
        return post(status, "/api/records/" + type + "/" + id + "/annul", Map.of("grounds", GROUNDS));
    }

    public JsonNode writeOff(int status, String pledge, long amount) {
        return post(
                status, "/api/contributions/" + pledge + "/write-off", Map.of("amount", amount, "grounds", GROUNDS));
    }

    public JsonNode reschedule(int status, String pledge, LocalDate due) {
        return post(status, "/api/contributions/" + pledge + "/reschedule", Map.of("due", due, "grounds", GROUNDS));
    }

    /** An application whose funder decides in ten days. */
    public String application(long amount, Object... changes) {
        Map<String, Object> data =
                pledgeData(amount, "applied", true, "decisionDue", today.plusDays(10), "purpose", "Regalías");
        return submit(201, "/api/contributions", with(data, changes)).path("id").asString();
    }

    public JsonNode award(int status, String application, LocalDate day, long amount) {
        return post(status, "/api/contributions/" + application + "/award", Map.of("day", day, "amount", amount));
    }

    public JsonNode refuse(int status, String application, LocalDate day) {
        return post(
                status,
                "/api/contributions/" + application + "/refusal",
                Map.of("day", day, "grounds", "No alcanzó el puntaje"));
    }

    public void markAsTrial() {
        post(200, path() + "/trial", Map.of("grounds", "Era un ensayo"));
    }

    /** Closes the initiative as its council decided, with this outcome for all unspent cash. */
    public void windUp(ClosureOutcome.Fate cash) {
        JdbcClient jdbc = bean(JdbcClient.class);
        UUID year = UUID.randomUUID();
        jdbc.sql("UPDATE initiative SET status = 'OPERATING' WHERE id = ?")
                .param(stage.initiative())
                .update();
        jdbc.sql("""
                        INSERT INTO operation_year (id, initiative, year, status, outcome, first_quarter, goal, begun_at, approved_at)
                        VALUES (?, ?, 2031, 'REPORTED', 'REJECTED', 1, 'Vender juntos', past_change(), past_change())
                        """).params(year, stage.initiative()).update();
        asDirector(() -> bean(WindUpInitiative.class)
                .execute(
                        year,
                        bean(ClosureOpenItems.class).money(stage.initiative()).stream()
                                .map(it -> new WindUpInitiative.ItemOutcome(
                                        it.things(), true, new ClosureOutcome(cash, "Tesorería")))
                                .toList(),
                        "Veinte talleres."));
    }

    public void asDirector(Runnable work) {
        fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> {
                    work.run();
                    return true;
                }));
    }

    /** Uploads an accounting file with the answers of earlier ones and these, each as {@code key:value}. Returns its preview. */
    public JsonNode upload(String text, String... answers) {
        var request = MockMvcRequestBuilders.multipart(path() + "/movements/imports")
                .file(new MockMultipartFile("file", "auxiliar.csv", "text/csv", text.getBytes(StandardCharsets.UTF_8)))
                .param("remember", "true");
        Stream.of(answers).forEach(it -> request.param("answer", it));
        return JsonMapper.shared()
                .readTree(Answer.of(api.mvc(), 201, request.with(api.as().person(stage.director()))));
    }

    public JsonNode confirm(JsonNode preview) {
        return post(
                200,
                path() + "/movements/imports/" + preview.path("id").asString() + "/confirm",
                Map.of("digest", preview.path("digest").asString()));
    }

    public JsonNode contribution(String id) {
        return get("/api/contributions/" + id);
    }

    public JsonNode submit(int status, String path, Map<String, Object> data) {
        return post(status, path, Map.of("data", data));
    }

    public JsonNode post(int status, String path, Object body) {
        return api.call(status, stage.director(), "POST " + path, body);
    }

    public JsonNode get(String path) {
        return api.get(stage.director(), path);
    }

    public String page(String path) {
        return api.page(stage.director(), path);
    }

    /** Posts a page's form, whose fields are given as names and values, and returns the response. */
    public String send(int status, String path, Object... fields) {
        MockHttpServletRequestBuilder request = MockMvcRequestBuilders.post(path)
                .with(api.as().visitor(stage.director()))
                .accept("text/html");
        for (int i = 0; i < fields.length; i += 2) {
            request.param(fields[i].toString(), fields[i + 1].toString());
        }
        return Answer.of(api.mvc(), status, request);
    }

    /** The money records of the initiative that differ from the audit log. */
    public List<Difference> differences() {
        return context.getBean(RecordCheck.class).in(Set.of(AuditStream.initiative(stage.initiative())), MONEY);
    }

    private static Map<String, Object> with(Map<String, Object> data, Object... changes) {
        for (int i = 0; i < changes.length; i += 2) {
            data.put((String) changes[i], changes[i + 1]);
        }
        return data;
    }

    /** A firm that takes part in the initiative. Returns its id. */
    public String firm(String name) {
        ParticipantRegister register = context.getBean(ParticipantRegister.class);
        String unique = name + " " + UUID.randomUUID();
        fixture.inTransaction(() -> {
            register.register(stage.initiative(), List.of(KnownFirm.named(unique)));
            return unique;
        });
        return register.resolve(stage.initiative(), unique).orElseThrow().toString();
    }

    public <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    /** A delivery for which a firm owes 1,000 pesos. */
    public String charge() {
        String name = "Deudora " + UUID.randomUUID();
        JsonNode data = JsonMapper.shared().readTree("{\"name\":\"" + name + "\"," + KnownFirm.JSON + "}");
        String firm = post(201, "/api/actors", Map.of("data", data)).path("id").asString();
        String service = submit(
                        201,
                        "/api/services",
                        Map.of(
                                "initiative", stage.initiative(),
                                "name", "Auditoría",
                                "line", "QUALITY",
                                "charging", "CHARGED",
                                "price", 1000,
                                "currency", "COP",
                                "description", "En planta"))
                .path("id")
                .asString();
        return submit(
                        201,
                        "/api/service-deliveries",
                        Map.of("service", service, "firm", firm, "day", today, "notes", "Informe"))
                .path("id")
                .asString();
    }
}
