package org.hito.admin.retention;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.patch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.assurance.proof.UnpackedProof;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditLogVerifier;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.council.round.CouncilFixture;
import org.hito.council.session.SessionClient;
import org.hito.creation.phase.CreationFixture;
import org.hito.identity.account.PeopleRegister;
import org.hito.identity.account.PeopleRegister.NewPerson;
import org.hito.identity.erasure.ErasureHistory;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.DateFormatter;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.web.util.UriUtils;

/**
 * Checks that a person's data are erased everywhere on request, and that the audit log can still be verified
 * afterwards.
 */
@HitoTest
@AtDepth(Depth.CI)
class ErasureIT {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Community community;

    @Autowired
    PeopleRegister register;

    @Autowired
    AuditLog auditLog;

    @Autowired
    AuditLogVerifier verifier;

    @Autowired
    RecordCheck records;

    @Autowired
    ErasureHistory erasureHistory;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    CouncilFixture council;

    @Autowired
    SessionClient sessions;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    DateFormatter dateFormatter;

    @Value("${hito.data-dir}")
    Path data;

    private final String mark = UUID.randomUUID().toString().substring(0, 8);
    private final String name = "Rosa Peñuela " + mark;
    private final String mail = "rosa." + mark + "@example.org";
    private CreationFixture.Stage stage;
    private UUID person;

    @BeforeEach
    void write() {
        stage = fixture.registered();
        UUID admin = as.view("admin").id();
        person = community.as(admin, () -> register.add(new NewPerson("rosa-" + mark, name, mail, Set.of())));
        community.as(
                admin,
                () -> community.inTransaction(() -> {
                    auditLog.record(AuditEntry.of(AuditStream.initiative(stage.initiative()), "task.claimed")
                            .with("task", "none")
                            .with("note", "Lo dijo " + name + " el lunes.")
                            .with("lines", "Vino:\n" + name + "\n\"" + mail + "\"")
                            .with("choice", "stays as it is"));
                    auditLog.record(AuditEntry.of(AuditStream.SYSTEM, "audit.read")
                            .with("path", "/audit/search?words=" + URLEncoder.encode(name, UTF_8))
                            .with("before", UriUtils.encode(mail, UTF_8)));
                    List.of("Con " + URLEncoder.encode(name, UTF_8), "{\"a\":\"Con:\\n" + name + "\\t" + mail + "\"}")
                            .forEach(it -> jdbc.sql("UPDATE initiative SET name = ? WHERE id = ?")
                                    .params(it, stage.initiative())
                                    .update());
                    auditLog.record(AuditEntry.of(
                                    AuditStream.initiative(stage.initiative()), "initiative.registration-corrected")
                            .with("registeredName", "Sin nadie, " + mail));
                    jdbc.sql("UPDATE creation_registration SET corrected_by = ? WHERE initiative = ?")
                            .params(admin, stage.initiative())
                            .update();
                    return jdbc.sql("UPDATE initiative SET name = ? WHERE id = ?")
                            .params("Sin nadie, " + mail, stage.initiative())
                            .update();
                }));
    }

    /** A username may spell out the person's name, but may also be an ordinary word in any text. */
    @Test
    void usernameIsErasedFromAccountEntriesButKeptInOtherText() {
        String username = "rpenuela" + mark;
        UUID admin = as.view("admin").id();
        UUID somebody = community.as(
                admin, () -> register.add(new NewPerson(username, "Rosario Peñuela " + mark, null, Set.of())));
        String system =
                "SELECT v.data FROM audit_entry e JOIN audit_value v USING (stream, seq) WHERE stream = 'system' AND %s";
        community.as(
                admin,
                () -> community.inTransaction(() -> {
                    auditLog.record(
                            AuditEntry.of(AuditStream.SYSTEM, "audit.read").with("path", "/people?q=" + username));
                    return username;
                }));

        send(204, "admin", post("/api/people/" + somebody + "/erasure"), "{\"ground\":\"REQUEST\"}");

        assertThat(jdbc.sql(system.formatted("event <> 'audit.read' AND position(? IN v.data) > 0"))
                        .param(username)
                        .query(String.class)
                        .list())
                .isEmpty();
        assertThat(jdbc.sql(system.formatted("event = 'audit.read' AND position(? IN v.data) > 0"))
                        .param(username)
                        .query(String.class)
                        .list())
                .hasSize(1);
        assertThat(verifier.verify(AuditStream.SYSTEM).whole()).isTrue();
        assertThat(records.in(Set.of(AuditStream.SYSTEM), Set.of("person", "account")))
                .filteredOn(it -> it.toString().contains(somebody.toString()))
                .isEmpty();
    }

    @Test
    void personIsErasedEverywhereAndTheProofStillVerifies(@TempDir Path folder) throws Exception {
        String path = "/api/people/" + person + "/erasure";
        String outlook = send(200, "auditor", get(path), null);
        assertThat(JsonPath.<List<String>>read(outlook, "$.words")).contains(name, mail);
        assertThat(JsonPath.<List<String>>read(outlook, "$.going[*].place")).contains("HISTORIES", "RECORDS");
        String page = "/people/" + person + "/erasure";
        assertThat(Answer.of(mvc, 200, get(page).with(as.visitor("admin"))))
                .contains("<progress", page + "?whole=true")
                .doesNotContain("Borrar definitivamente");
        assertThat(Answer.of(mvc, 200, get(page).param("whole", "true").with(as.visitor("admin"))))
                .contains("Borrar definitivamente", "Registros del historial");
        assertThat(Answer.of(mvc, 200, get("/retention").param("q", mark).with(as.visitor("admin"))))
                .contains("/people/" + person + "/erasure");
        send(403, "auditor", post(path), "{\"ground\":\"REQUEST\"}");
        send(403, "director", get(path), null);

        for (String word : List.of(name, mail)) {
            send(200, "auditor", get("/api/audit/search?words={word}", word), null);
        }

        send(204, "admin", post(path), "{\"ground\":\"REQUEST\"}");

        assertThat(tablesWith(mark))
                .as("tables that still hold a word of the person")
                .isEmpty();
        assertThat(jdbc.sql("SELECT name FROM keeping_look(?)")
                        .param(mark)
                        .query(String.class)
                        .list())
                .as("also before their last change")
                .isEmpty();
        assertThat(verifier.verify(AuditStream.SYSTEM).whole()).isTrue();
        assertThat(verifier.verify(AuditStream.initiative(stage.initiative())).whole())
                .isTrue();
        assertThat(Answer.of(mvc, 200, get("/people/" + person).with(as.visitor("admin"))))
                .contains("[borrado · erased ", "Ley 1581 de 2012]");
        send(404, "admin", post(path), "{\"ground\":\"REQUEST\"}");
        closedForGood();
        long entry = jdbc.sql("SELECT seq FROM audit_entry WHERE stream = ? AND event = 'task.claimed'")
                .param("initiative:" + stage.initiative())
                .query(Long.class)
                .single();
        assertThat(Answer.of(
                        mvc,
                        200,
                        get("/initiatives/" + stage.initiative() + "/history/" + entry)
                                .with(as.visitor("auditor"))))
                .contains("Lo dijo [borrado", "Se borraron datos de este registro")
                .doesNotContain("Este registro fue alterado");
        byte[] zip = mvc.perform(get("/api/initiatives/" + stage.initiative() + "/proof.zip")
                        .with(as.person("auditor")))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();
        UnpackedProof proof = UnpackedProof.of(zip, folder);
        assertThat(proof.verify().output()).contains("Everything matches");
        assertThat(proof.text("entries/initiative-" + stage.initiative() + ".jsonl"))
                .contains("audit.value-erased", "stays as it is", "Lo dijo [borrado")
                .doesNotContain(mark);
        long erased = erasureHistory.inAuditLog().get(0).entry();
        assertThat(Answer.of(mvc, 200, get("/retention").with(as.visitor("auditor"))))
                .contains("90 días desde que se envían", "Borrados por ", "/audit/streams/system/" + erased + "\"");
        assertThat(Answer.of(mvc, 200, get("/audit/streams/system/" + erased).with(as.visitor("auditor"))))
                .contains("borró los datos de una persona");
        assertThat(send(200, "auditor", get("/api/audit/search?kind=keeping&person=admin"), null))
                .contains("audit.value-erased");
        assertThat(Answer.of(mvc, 200, get("/audit/search.csv?kind=keeping").with(as.visitor("auditor"))))
                .contains("Conservación\",\"Person admin borró datos de una persona en el registro")
                .doesNotContain("Consultas y exportaciones");
        String telling = jdbc.sql(
                        "SELECT seq FROM audit_entry WHERE stream = ? AND event = 'audit.value-erased' ORDER BY seq LIMIT 1")
                .param("initiative:" + stage.initiative())
                .query(String.class)
                .single();
        String told = Answer.of(
                mvc,
                200,
                get("/initiatives/" + stage.initiative() + "/history/" + telling)
                        .with(as.visitor("auditor")));
        assertThat(told.substring(0, told.indexOf("Datos técnicos")))
                .as("what stands there now")
                .contains("[borrado");
        assertThat(send(200, "auditor", get("/api/audit/search?words=borró datos {entry}", entry), null))
                .contains("audit.value-erased");
        assertThat(erasureHistory.inAuditLog()).anyMatch(it -> it.id().equals(person));
        assertThat(erasureHistory.lost())
                .filteredOn(it -> it.id().equals(person))
                .isEmpty();
    }

    /** The account cannot be reused, or the person's actions would be attributed to another person. */
    private void closedForGood() {
        String account = "/api/people/" + person;
        send(409, "admin", patch(account), "{\"displayName\":\"Persona Distinta\",\"enabled\":true}");
        send(409, "admin", patch(account), "{\"roles\":[\"DIRECTOR\"]}");
        send(409, "admin", post(account + "/password-link"), null);
        send(409, "admin", put(account + "/password"), "{\"password\":\"una clave larga de nadie\"}");
        assertThat(Answer.of(mvc, 200, get("/people/" + person).with(as.visitor("admin"))))
                .contains("cerrada definitivamente")
                .doesNotContain("Puede ingresar", "Crear un enlace", "name=\"displayName\"");
    }

    @Test
    void retentionHoldBlocksErasureUntilItIsLifted() {
        String path = "/api/people/" + person + "/erasure";
        String about = "{\"about\":\"" + person + "\",\"grounds\":\"%s\"}";
        send(400, "admin", post("/api/retention/holds"), about.formatted(" "));
        send(403, "auditor", post("/api/retention/holds"), about.formatted("Caso 7"));
        String hold =
                JsonPath.read(send(201, "admin", post("/api/retention/holds"), about.formatted("Caso 7")), "$.id");

        assertThat(send(409, "admin", post(path), "{\"ground\":\"REQUEST\"}")).contains("Caso 7");
        assertThat(Answer.of(mvc, 200, get("/retention").with(as.visitor("auditor"))))
                .contains("Caso 7", "Ley 962 de 2005")
                .doesNotContain("/lift");
        assertThat(send(200, "auditor", get("/api/retention"), null)).contains("Caso 7");
        send(403, "director", get("/api/retention"), null);

        String lifted = "/api/retention/holds/" + hold + "/lift";
        send(204, "admin", post(lifted), "{\"grounds\":\"Se resolvió\"}");
        send(409, "admin", post(lifted), "{\"grounds\":\"Se resolvió\"}");
        send(204, "admin", post(path), "{\"ground\":\"TIME_OVER\"}");
        assertThat(tablesWith(mark)).isEmpty();
    }

    /** After the erasure its preview is gone, while reasons written by others still contain the name. */
    @Test
    void erasureEntryListsWhatWasErasedAndWhatIsRetainedUntilWhen() {
        CouncilFixture.SubmittedMilestone body = council.council(5);
        Answer.of(
                mvc,
                200,
                put("/api/rounds/" + council.last(body).id() + "/ballot")
                        .with(as.person(body.members().get(1))),
                "{\"data\":{\"vote\":\"REJECT\",\"grounds\":\"No convence lo de %s\"}}".formatted(name));

        send(204, "admin", post("/api/people/" + person + "/erasure"), "{\"ground\":\"REQUEST\"}");

        ErasureHistory.ErasureEntry erasureEntry = erased(person);
        LocalDate until = calendar.today().plusYears(10);
        assertThat(erasureEntry.until()).isEqualTo(until);
        assertThat(erasureEntry.named()).isPositive();
        assertThat(told(erasureEntry))
                .contains(
                        "Se borró · De la persona",
                        "Se borró · En registros del historial",
                        "Se conserva · En decisiones, actas y expedientes",
                        "Ley 962 de 2005",
                        dateFormatter.day(until))
                .doesNotContain("keeping.erasure", "keeping.why", "??");
        assertThat(Answer.of(mvc, 200, get("/retention").with(as.visitor("auditor"))))
                .contains(
                        "id=\"erasure-" + erasureEntry.entry(),
                        "\"/audit/streams/system/" + erasureEntry.entry() + "\">Ver el registro ",
                        dateFormatter.day(until));
        assertThat(Answer.of(mvc, 302, get("/people/" + person + "/erasure").with(as.visitor("auditor"))))
                .isEmpty();
        assertThat(send(200, "auditor", get("/api/retention"), null)).contains("\"until\":\"" + until + "\"");
    }

    @Test
    void erasureEntryStatesThatTheNameOfACouncilSecretaryIsRetained() {
        CouncilFixture.SubmittedMilestone body = council.council(5);
        UUID secretary = council.secretary(body);
        sessions.convened(secretary, body.body());

        send(204, "admin", post("/api/people/" + secretary + "/erasure"), "{\"ground\":\"REQUEST\"}");

        ErasureHistory.ErasureEntry erasureEntry = erased(secretary);
        assertThat(erasureEntry.acts()).isPositive();
        assertThat(told(erasureEntry))
                .contains(
                        "Su nombre: la ley exige conservar",
                        "Su correo y su acceso sí se borran",
                        "Se conserva · Hasta");
        assertThat(Answer.of(mvc, 200, get("/retention").with(as.visitor("auditor"))))
                .contains("Los datos de "
                        + jdbc.sql("SELECT display_name FROM person WHERE id = ?")
                                .param(secretary)
                                .query(String.class)
                                .single()
                        + ", excepto su nombre");
    }

    private ErasureHistory.ErasureEntry erased(UUID who) {
        return erasureHistory.inAuditLog().stream()
                .filter(it -> it.id().equals(who))
                .findFirst()
                .orElseThrow();
    }

    private String told(ErasureHistory.ErasureEntry erasureEntry) {
        return Answer.of(
                mvc, 200, get("/audit/streams/system/" + erasureEntry.entry()).with(as.visitor("auditor")));
    }

    /** The roles are logged as if an administrator had removed them one by one. */
    @Test
    void rolesRemovedByAnErasureAreAudited() {
        send(200, "admin", patch("/api/people/" + person), "{\"roles\":[\"PROFESSIONAL\",\"SECRETARY\"]}");
        assertThat(Answer.of(
                        mvc,
                        200,
                        get("/people/" + person + "/erasure")
                                .param("whole", "true")
                                .with(as.visitor("admin"))))
                .contains("Sus roles:", ">Profesional<", ">Secretaría<");

        send(204, "admin", post("/api/people/" + person + "/erasure"), "{\"ground\":\"REQUEST\"}");

        assertThat(jdbc.sql("""
                                SELECT d ->> 'role' FROM audit_entry e JOIN audit_value v USING (stream, seq) CROSS JOIN LATERAL audit_readable(v.data) d
                                WHERE e.event = 'identity.role-taken' AND d ->> 'person' = ? ORDER BY 1
                                """).param(person.toString()).query(String.class).list())
                .containsExactly("PROFESSIONAL", "SECRETARY");
        assertThat(tablesWith(mark)).as("those entries do not name the person").isEmpty();
    }

    @Test
    void blankOrUnknownErasureReasonIsRejected() {
        String path = "/api/people/" + person + "/erasure";
        for (String none : List.of("", "BECAUSE")) {
            assertThat(send(400, "admin", post(path), "{\"ground\":\"%s\"}".formatted(none)))
                    .contains("Elija el motivo del borrado", "REQUEST", "TIME_OVER");
            assertThat(Answer.of(
                            mvc,
                            400,
                            post("/people/" + person + "/erasure")
                                    .param("ground", none)
                                    .with(as.visitor("admin"))))
                    .contains("Elija el motivo del borrado");
        }
        assertThat(tablesWith(mark)).as("nothing is erased").isNotEmpty();
        send(204, "admin", post(path), "{}");
    }

    /** Simulates restoring a backup that was made before the erasure. */
    @Test
    void erasureMissingFromTheAuditLogIsRepeated() throws Exception {
        Files.createDirectories(data);
        Files.writeString(
                data.resolve("erasures.jsonl"),
                "{\"kind\":\"person\",\"id\":\"%s\",\"ground\":\"REQUEST\",\"at\":\"2026-11-02T10:00:00Z\"}\n"
                        .formatted(person),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        assertThat(erasureHistory.lost()).anyMatch(it -> it.id().equals(person));

        assertThat(erasureHistory.repeat()).anyMatch(it -> it.id().equals(person));

        assertThat(tablesWith(mark)).isEmpty();
        assertThat(erasureHistory.lost())
                .filteredOn(it -> it.id().equals(person))
                .isEmpty();
    }

    /** Returns every table that contains the text, including the audit log. */
    private List<String> tablesWith(String words) {
        return jdbc
                .sql("SELECT table_name FROM information_schema.tables WHERE table_schema = current_schema()"
                        + " AND table_type = 'BASE TABLE' AND table_name NOT LIKE 'act\\_%'")
                .query(String.class)
                .list()
                .stream()
                .filter(table -> jdbc.sql(
                                "SELECT EXISTS (SELECT 1 FROM " + table + " t WHERE position(? IN t::text) > 0)")
                        .param(words)
                        .query(Boolean.class)
                        .single())
                .toList();
    }

    private String send(int status, String who, MockHttpServletRequestBuilder request, String body) {
        return Answer.of(mvc, status, request.with(as.person(who)), body);
    }
}
