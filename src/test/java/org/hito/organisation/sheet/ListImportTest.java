package org.hito.organisation.sheet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.audit.AuditLogVerifier;
import org.hito.audit.AuditStream;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.onboarding.TestWorkbook;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.colombia.TaxId;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/**
 * Checks that one spreadsheet imports firms with their activity codes, contacts and enrolments, and that the import can
 * be undone.
 */
@HitoTest
class ListImportTest {

    private static final String IMPORTS = "/api/actor-imports";
    private static final String FIRMS = IMPORTS + "?kind=FIRM";
    private static final String HEADINGS =
            "Razón social;NIT;Municipio;CIIU;Nombre del contacto;Correo;Autorizo el uso de mis datos\n";

    @Autowired
    ApplicationContext context;

    @Autowired
    CreationFixture creation;

    @Autowired
    AuditLogVerifier verifier;

    @Autowired
    JdbcClient jdbc;

    private OrganisationSheetFixture list;
    private MoneyFixture fixture;

    @BeforeEach
    void start() {
        list = new OrganisationSheetFixture(context);
        fixture = list.moneyFixture;
        fixture.api.setting(
                creation.person("admin", "ADMINISTRATOR"),
                "REGION",
                "Medellín\nEnvigado\nItagüí\nRionegro\nBello\nSabaneta");
    }

    @Test
    void oneListGivesFirmsCodesContactsAndEnrolmentsAndIsAnnulledAsAWhole() {
        String first = OrganisationSheetFixture.taxId();
        byte[] file = list.csv(HEADINGS
                + "Alfa #;%s;Bello;C1311;Ana Roa;ana@example.org;Sí, autorizo\n".formatted(first)
                + "Alfa # SAS;%s;Bello;C1311;Luis Roa;luis@example.org;Acepto\n".formatted(first)
                + "Beta #;%s;Cali;1312;Eva Paz;eva@example.org;No autorizo\n"
                        .formatted(OrganisationSheetFixture.taxId())
                + "Gama #;%s;;0000;;;\n".formatted(OrganisationSheetFixture.taxId())
                + "Zeta #;%s;Bello;;Noé Gil;noe@example.org;Sí\n".formatted(OrganisationSheetFixture.taxId()));
        JsonNode read = list.upload(FIRMS, file);
        assertThat(read.path("contactsOutside").asInt()).isEqualTo(3);
        assertThat(read.path("warnings").findValuesAsString("code"))
                .containsExactlyInAnyOrder("ORGANISATION_REPEATED", "CONTACT_NOT_AGREED", "ACTIVITY_CODE_IGNORED");

        assertThat(verdicts(enrol(read, Map.of())))
                .first()
                .isEqualTo("Alfa INCOMPLETE [NOT_CONSTITUTED, NO_CHAIN_LINK]");
        assertThat(verdicts(enrol(read)))
                .containsExactly(
                        "Alfa ENROLLED []",
                        "Beta NOT_ELIGIBLE [OUTSIDE_REGION]",
                        "Gama INCOMPLETE [MUNICIPALITY_UNKNOWN]",
                        "Zeta ENROLLED []");
        assertThat(list.registered()).isEmpty();

        long mails = count("notification_outbox");
        JsonNode done = confirm(200, read, consent("doNotEnrol", List.of(6)));
        assertThat(count("notification_outbox")).isEqualTo(mails);
        assertThat(list.registered()).containsExactly("Alfa", "Beta", "Gama", "Zeta");
        assertThat(list.participants()).containsExactly("Alfa PARTICIPANT", "Beta NOT_ADMITTED", "Gama TO_COMPLETE");
        assertThat(fixture.get(fixture.path() + "/enrolments").path("items")).hasSize(3);
        String alfa = list.id("Alfa #");
        assertThat(codes(alfa)).isEqualTo("1311");
        assertThat(contacts(alfa)).contains("Ana Roa", "luis@example.org", "IN_WRITING");
        assertThat(contacts(list.id("Beta #"))).doesNotContain("Eva");
        assertThat(jdbc.sql("SELECT count(*) FROM actor_import_contact WHERE import = ?::uuid")
                        .param(read.path("id").asString())
                        .query(Long.class)
                        .single())
                .isZero();
        list.assertNoAlarm(alfa);

        assertThat(fixture.page("/actors/imports")).contains(done.path("import").asString());
        assertThat(annul(done).has("kept")).isFalse();
        assertThat(list.registered()).isEmpty();
        assertThat(list.participants()).isEmpty();
        assertThat(fixture.get(fixture.path() + "/enrolments").path("items")).isEmpty();
        list.assertNoAlarm(alfa);
        assertThat(confirm(200, list.upload(FIRMS, file), Map.of())
                        .path("imported")
                        .asInt())
                .isEqualTo(4);
    }

    @Test
    void onlyAKnownMunicipalityElsewhereIsOutsideTheRegion() {
        fixture.api.setting(
                creation.person("admin", "ADMINISTRATOR"), "REGION", "Girón\nFloridablanca\nSan Vicente de Chucurí");
        JsonNode read = list.upload(IMPORTS, list.csv("""
                Nombre;Tipo;Municipio
                Cacaos del Río #;Empresa;San Juan de Girón
                Dulces La Cumbre #;Empresa;F/blanca
                Finca El Mirador #;Empresa;San Vicente de Chucurí, vereda La Colorada
                Empaques del Oriente #;Empresa;68276
                Chocolates de la Sabana #;Empresa;Zipaquirá
                """));

        assertThat(verdicts(enrol(read)))
                .containsExactly(
                        "Cacaos del Río ENROLLED []",
                        "Dulces La Cumbre INCOMPLETE [MUNICIPALITY_UNKNOWN]",
                        "Finca El Mirador ENROLLED []",
                        "Empaques del Oriente ENROLLED []",
                        "Chocolates de la Sabana NOT_ELIGIBLE [OUTSIDE_REGION]");
        confirm(200, read, Map.of());
        assertThat(fixture.get("/api/actors/" + list.id("Empaques del Oriente #"))
                        .path("municipality")
                        .asString())
                .isEqualTo("Floridablanca");
    }

    @ParameterizedTest
    @CsvSource({"7110, 1311, FOURTH 7110", "G521102, D181000, THIRD 5211", "D181100, 1311, FOURTH"})
    void aDividedClassIsKeptAndACodeOfRevisionThreeIsNeverReadAsOneOfRevisionFour(
            String code, String other, String stored) {
        byte[] file = list.csv("Nombre;CIIU\nAlfa #;%s\nBeta #;%s\n".formatted(code, other));

        confirm(200, list.upload(FIRMS, file), Map.of());

        JsonNode codes = fixture.get("/api/actors/" + list.id("Alfa #") + "/activity-codes");
        assertThat(codes.path("revision").asString() + " "
                        + codes.path("mainCode").asString(""))
                .isEqualToIgnoringWhitespace(stored);
    }

    @Test
    void theNitOfAFormIsTheFirmsAndItsPersonNeedsAStatedConsent() throws Exception {
        byte[] file = OrganisationSheetFixture.sample("google-forms-id-and-nit.csv");
        assertThat(list.upload(FIRMS, file).path("warnings").findValuesAsString("question"))
                .contains("columnFor.TAX_ID");
        String answered = FIRMS + "&answer=columnFor.TAX_ID:F";
        JsonNode read = list.upload(answered, file);
        enrol(read);
        confirm(422, read, Map.of("consented", true));
        confirm(422, read, consent("consentedOn", fixture.today.plusDays(2)));
        JsonNode firms = confirm(200, read, Map.of());
        String firm = list.id("Redes del Nevado SAS");
        assertThat(fixture.get("/api/actors/" + firm).path("taxId").asString()).isEqualTo("901.555.003-2");
        assertThat(contacts(firm)).doesNotContain("Inés");

        JsonNode people = confirm(200, list.upload(answered, file), consent());
        assertThat(contacts(firm)).contains("Inés Quiroga", "ines@example.org", "Gerente");
        confirm(409, list.upload(answered, file), consent());
        annul(people);
        assertThat(annul(firms).has("kept")).isFalse();
        assertThat(fixture.page(list.uploadOnPage("/actors/imports", file)))
                .contains("columnFor.TAX_ID", "43555111", "901555003");
    }

    @Test
    void aPersonsNumberAloneIsNotTakenForTheNit() {
        byte[] file = list.csv("Nombre completo;Número de identificación;Empresa\nAna Roa;43555111;Alfa #\n");
        JsonNode read = list.upload(FIRMS, file);
        assertThat(read.path("warnings").findValuesAsString("code")).contains("QUESTION_OPEN");
        assertThat(ready(read)).isEmpty();
        confirm(409, read, Map.of());
        assertThat(ready(list.upload(FIRMS + "&answer=taxIdOwner:PERSON", file)))
                .extracting(ImportLine::taxId)
                .containsOnlyNulls();
        assertThat(ready(list.upload(FIRMS + "&answer=taxIdOwner:ORGANISATION", file)))
                .extracting(ImportLine::taxId)
                .containsExactly(new TaxId("43555111").toString());
    }

    @Test
    void theCheckDigitsOfAChambersExtractAreDecidedForTheColumn() throws IOException {
        List<ImportLine> lines = ready(list.upload(
                FIRMS + "&answer=columnFor.NAME:F", OrganisationSheetFixture.sample("chamber-extract.csv")));

        assertThat(lines)
                .extracting(ImportLine::taxId)
                .containsExactly("5.999.106-8", "901.555.003-2", "901.555.004-1", "1.110.999.888-0");
        assertThat(lines.get(0).name()).isEqualTo("QUIROGA ROA TOMAS");
        assertThat(lines).extracting(it -> it.facts().municipality()).containsOnly("IBAGUE");
    }

    @Test
    void aStruckOutRowWaitsForAnAnswer() throws IOException {
        byte[] file = new TestWorkbook()
                .sheet("Lista", "Nombre;NIT")
                .row("Lista", "Alfa Vigente", "")
                .row("Lista", "Beta Retirada", new TestWorkbook.StruckOut(901_555_871))
                .file()
                .getBytes();

        assertThat(ready(list.upload(FIRMS, file)))
                .extracting(ImportLine::number)
                .containsExactly(2);
        assertThat(ready(list.upload(FIRMS + "&answer=struckOut:LEAVE_OUT", file)))
                .extracting(ImportLine::number)
                .containsExactly(2);
        assertThat(ready(list.upload(FIRMS + "&answer=struckOut:ENTRY", file)))
                .extracting(ImportLine::number)
                .containsExactly(2, 3);
    }

    @Test
    void checkDigitsThatMayFitByChanceAreAskedAbout() {
        byte[] file = list.csv("Nombre;NIT\nAlfa #;59991068\nBeta #;11109998880\n");
        JsonNode read = list.upload(FIRMS, file);
        assertThat(read.path("warnings").findValuesAsString("code")).containsExactly("QUESTION_OPEN");
        assertThat(ready(list.upload(FIRMS + "&answer=checkDigit:INCLUDED", file)))
                .extracting(ImportLine::taxId)
                .containsExactly("5.999.106-8", "1.110.999.888-0");
    }

    @Test
    void replacedValuesAreShownAndRestoredOnAnnulment() {
        String row = "Nombre;NIT;Municipio;CIIU\nAlfa #;" + OrganisationSheetFixture.taxId();
        JsonNode original = confirm(200, list.upload(FIRMS, list.csv(row + ";Bello;1311\n")), Map.of());
        String firm = list.id("Alfa #");

        JsonNode read = list.upload(FIRMS, list.csv(row + ";Envigado;1312\n"));
        assertThat(read.path("replacedCodes").findValuesAsString("main")).containsExactly("1311", "1312");
        assertThat(fixture.page("/actors/imports/" + read.path("id").asString()))
                .contains("<del>1311", "<ins>1312", "<del>Bello</del>");
        JsonNode corrected = fixture.post(200, IMPORTS + "/" + read.path("id").asString() + "/corrections", Map.of());
        enrol(read);
        JsonNode enrolled = confirm(200, read, Map.of());
        assertThat(list.participants()).containsExactly("Alfa PARTICIPANT");
        assertThat(codes(firm)).isEqualTo("1312");

        annul(enrolled);
        annul(corrected);
        JsonNode restored = fixture.get("/api/actors/" + firm);
        assertThat(restored.path("municipality").asString()).isEqualTo("Bello");
        assertThat(restored.path("chainLinks")).isEmpty();
        assertThat(codes(firm)).isEqualTo("1311");
        assertThat(list.participants()).isEmpty();
        list.assertNoAlarm(firm);
        annul(original);
        assertThat(list.registered()).isEmpty();
    }

    @Test
    void annulmentKeepsAndListsRecordsChangedOrUsedSinceTheImport() {
        JsonNode read = list.upload(FIRMS, list.csv("Nombre;Municipio\nAlfa #;Bello\nBeta #;Bello\nGama #;Bello\n"));
        enrol(read);
        JsonNode done = confirm(200, read, Map.of());
        fixture.correct(200, "organisation", list.id("Alfa #"), "size", "LARGE");
        fixture.pledge(10, "contributor", "Beta " + list.mark);

        assertThat(annul(done).path("kept").valueStream())
                .extracting(it -> list.unmarked(it.path("type").asString() + " "
                        + it.path("title").asString() + " " + it.path("reason").asString()))
                .containsExactly("organisation Alfa CHANGED", "organisation Beta USED", "participation Beta USED");
        assertThat(list.registered()).containsExactly("Alfa", "Beta");
        assertThat(list.participants()).containsExactly("Beta PARTICIPANT");
        assertThat(fixture.page("/confirmed-imports/" + done.path("import").asString()))
                .contains("Alfa " + list.mark);
    }

    @Test
    void aFirmThatWasWaitingInTheInitiativeWaitsAgain() {
        context.getBean(Community.class)
                .addParticipant(fixture.stage.initiative(), "Alfa " + list.mark, ActorKind.FIRM);
        JsonNode read = list.upload(FIRMS, list.csv("Nombre\nAlfa #\n"));
        enrol(read, Map.of("chainLink", "MACHINERY", "constituted", true, "municipality", "Bello"));
        JsonNode done = confirm(200, read, Map.of());
        assertThat(list.participants()).containsExactly("Alfa PARTICIPANT");

        assertThat(annul(done).has("kept")).isFalse();
        assertThat(list.participants()).containsExactly("Alfa TO_COMPLETE");
        assertThat(fixture.get(fixture.path() + "/enrolments").path("items")).hasSize(1);
        list.assertNoAlarm(list.id("Alfa #"));
    }

    @Test
    void anEarlierDepartureOutlivesTheAnnulment() {
        UUID initiative = fixture.stage.initiative();
        context.getBean(Community.class).addParticipant(initiative, "Alfa " + list.mark, ActorKind.FIRM);
        jdbc.sql("""
                        INSERT INTO enrolment (id, initiative, organisation, requested_by, requested_at, status, proposed,
                                               decided_by, decided_at)
                        SELECT gen_random_uuid(), initiative, organisation, requested_by, requested_at - interval '1 year',
                               'LEFT', false, requested_by, requested_at - interval '1 month'
                        FROM enrolment WHERE initiative = ?
                        """).param(initiative).update();
        JsonNode read = list.upload(FIRMS, list.csv("Nombre\nAlfa #\n"));
        enrol(read, Map.of("chainLink", "MACHINERY", "constituted", true, "municipality", "Bello"));

        annul(confirm(200, read, Map.of()));

        assertThat(fixture.get(fixture.path() + "/enrolments").findValuesAsString("status"))
                .contains("LEFT");
    }

    @Test
    void onlyTheDirectorEnrolsAndASecondInitiativeNeedsAnIdentity() {
        byte[] file = list.csv("Nombre;Municipio;Eslabón;Constituida\nAlfa #;Bello;MACHINERY;Sí\n");
        String path = FIRMS + "&initiative=" + fixture.stage.initiative();
        OrganisationSheetFixture other = new OrganisationSheetFixture(context);
        list.upload(403, fixture.member("PROFESSIONAL"), path, file);
        list.upload(404, other.moneyFixture.stage.director(), path, file);
        confirm(200, list.upload(path, file), Map.of());

        assertThat(list.upload(path, file).path("verdicts").findValuesAsString("settled"))
                .containsExactly("true");
        assertThat(verdicts(other.upload(FIRMS + "&initiative=" + other.moneyFixture.stage.initiative(), file)))
                .containsExactly("Alfa INCOMPLETE [NO_IDENTITY]");
    }

    @Test
    void aPersonWhoWithdrewIsNotRecordedAgain() {
        byte[] file = list.csv("Empresa;Contacto;Correo\nAlfa #;Ana Roa;ana@example.org\n");
        JsonNode read = list.upload(FIRMS, file);
        enrol(read);
        confirm(200, read, consent());
        String contact = fixture.get("/api/actors/" + list.id("Alfa #") + "/contacts")
                .path("items")
                .path(0)
                .path("id")
                .asString();
        fixture.post(200, "/api/contacts/" + contact + "/withdraw", Map.of());

        confirm(409, list.upload(FIRMS, file), consent("purpose", "NEWS"));
    }

    @Test
    void aPhoneNumberIsEnoughUntilItsConsentIsWithdrawn() {
        JsonNode read = list.upload(
                FIRMS,
                list.csv(
                        "Empresa;Contacto;Correo;Teléfono\nAlfa #;Ana Roa;;300 111 2233\nBeta #;Eva Gil;eva@example.org;\n"));
        enrol(read);
        confirm(200, read, consent("purpose", "SERVICES"));
        String contact = fixture.get("/api/actors/" + list.id("Alfa #") + "/contacts")
                .at("/items/0/id")
                .asString();
        fixture.post(200, "/api/contacts/" + contact + "/withdraw", Map.of());

        byte[] again = list.csv(
                "Empresa;Contacto;Correo;Teléfono del contacto\nAlfa #;Ana Roa;ana@example.org;57 3001112233\n");
        confirm(409, list.upload(FIRMS, again), consent());
    }

    @Test
    void thePagesLeadFromTheInitiativeToItsFirms() throws Exception {
        String upload = "/actors/imports?initiative=" + fixture.stage.initiative();
        assertThat(fixture.page("/initiatives/" + fixture.stage.initiative() + "/enrolments"))
                .contains(upload);
        assertThat(fixture.page(upload)).contains(upload);
        String preview = list.uploadOnPage(
                upload,
                list.csv("Empresa;Tipo;Ciudad;Contacto;Correo\nAlfa #;Empresa;Bello;Ana Roa;ana@example.org\n"
                        + "Beta #;Empresa;Bello;;\n"));
        assertThat(fixture.page(preview)).contains("Falta el eslabón", "Ana Roa", "Ley 1581");

        list.submit(
                preview + "/enrolment",
                "initiative",
                fixture.stage.initiative().toString(),
                "chainLink",
                "MACHINERY",
                "municipality",
                "",
                "constituted",
                "true");
        assertThat(fixture.page(preview)).contains("agregar las 2").doesNotContain("Falta el eslabón");
        list.submit(
                preview + "/confirm",
                "doNotEnrol",
                "3",
                "purpose",
                "SERVICES",
                "obtained",
                "BY_MAIL",
                "consentedOn",
                fixture.today.toString(),
                "consented",
                "true");
        assertThat(list.participants()).containsExactly("Alfa PARTICIPANT");
        assertThat(contacts(list.id("Alfa #"))).contains("Ana Roa");
        assertThat(fixture.page(preview)).contains("/confirmed-imports/");
    }

    /** More rows than a batch, and more entries than the audit log holds in memory. */
    @Test
    @AtDepth(Depth.CI)
    void aLongListIsImportedAndAnnulledInBatches() {
        int rows = 2_600;
        StringBuilder file = new StringBuilder("Nombre;CIIU\n");
        IntStream.range(0, rows)
                .forEach(it -> file.append("Firma # ").append(it).append(";1311\n"));
        JsonNode read = list.upload(FIRMS, list.csv(file + "Firma # 0;1311\n"));
        assertThat(read.path("bad").asInt()).isOne();
        fixture.post(
                400,
                IMPORTS + "/" + read.path("id").asString() + "/enrolment",
                Map.of("initiative", fixture.stage.initiative()));

        JsonNode done = confirm(200, read, Map.of());
        assertThat(list.registered()).hasSize(rows);
        annul(done);
        assertThat(list.registered()).isEmpty();
        assertThat(verifier.verify(AuditStream.SYSTEM).whole()).isTrue();
    }

    private JsonNode enrol(JsonNode read) {
        return enrol(read, Map.of("chainLink", "MACHINERY", "constituted", true));
    }

    private JsonNode enrol(JsonNode read, Map<String, Object> stated) {
        Map<String, Object> body = new HashMap<>(stated);
        body.put("initiative", fixture.stage.initiative());
        return fixture.post(200, IMPORTS + "/" + read.path("id").asString() + "/enrolment", body);
    }

    private Map<String, Object> consent(Object... changes) {
        Map<String, Object> body = new HashMap<>(Map.of(
                "purpose", "PARTICIPATION", "obtained", "IN_WRITING", "consentedOn", fixture.today, "consented", true));
        for (int i = 0; i < changes.length; i += 2) {
            body.put((String) changes[i], changes[i + 1]);
        }
        return body;
    }

    private JsonNode confirm(int status, JsonNode read, Map<String, Object> body) {
        return fixture.post(status, IMPORTS + "/" + read.path("id").asString() + "/confirm", body);
    }

    private JsonNode annul(JsonNode confirmed) {
        return fixture.annul(200, "import", confirmed.path("import").asString());
    }

    private List<String> verdicts(JsonNode read) {
        return read.path("verdicts")
                .valueStream()
                .map(it -> list.unmarked(it.path("name").asString()) + " "
                        + it.path("standing").asString() + " "
                        + it.path("reasons").findValuesAsString("code"))
                .toList();
    }

    private List<ImportLine> ready(JsonNode read) {
        return context.getBean(ImportTable.class)
                .lines(UUID.fromString(read.path("id").asString()), ImportTable.LineFilter.GOOD, 0, 10);
    }

    private String codes(String firm) {
        return fixture.get("/api/actors/" + firm + "/activity-codes")
                .path("mainCode")
                .asString();
    }

    private String contacts(String firm) {
        return fixture.get("/api/actors/" + firm + "/contacts").toString();
    }

    private long count(String table) {
        return jdbc.sql("SELECT count(*) FROM " + table).query(Long.class).single();
    }
}
