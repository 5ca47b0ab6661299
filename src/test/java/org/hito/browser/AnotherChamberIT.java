package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.FilePayload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.HitoCommandLine;
import org.hito.audit.RecordCheck;
import org.hito.notification.MailTest;
import org.hito.notification.Mailbox;
import org.hito.onboarding.SixYearCluster;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

/**
 * An end-to-end test in which a fictitious chamber of commerce goes from an empty installation to an initiative's first
 * approved milestone, and corrects its mistakes on the way. It uses only pages, mails and the command line, except that
 * {@link ChamberMistakes} enters its wrong records through the API. Its administrator is also its director and, in the
 * end, its secretary.
 */
@ExtendWith(Browsers.class)
@MailTest
@AtDepth(Depth.THOROUGH)
class AnotherChamberIT {

    private static final String PASSWORD = "cuatro hitos en marcha";
    private static final String COUNCIL = "Consejo Promotor del Río";
    private static final String TRIAL_COUNCIL = "Consejo de prueba";
    private static final String INITIATIVE = "Café de origen";
    private static final String FIRM = "Tostadora La Cumbre";
    private static final int MAX_TASKS = 20;

    @LocalServerPort
    int port;

    @Autowired
    Mailbox mailbox;

    @Autowired
    Environment environment;

    @Autowired
    RecordCheck records;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    CommunityCalendar calendar;

    private PlainVisitor marta;
    private String initiative;

    @Test
    void aChamberReachesItsFirstMilestoneAndCorrectsItsMistakes() throws IOException {
        createTheAdministrator();
        describeTheCommunity();
        createTheCouncils();
        inviteTheCouncilFromAList();
        PlainVisitor ana = inviteAColleagueAtAMistypedAddress();
        registerAnInitiative();
        mistakes().offerAServiceBeforeAnyFirmExists();
        replaceTheProfessional(ana);
        workUntilTheSubmission();
        correctTheRegion();
        leaveTheTrialCouncil();
        approveTheMilestone();
        putEverydayMistakesRight();
        bringInARunningCluster();
        recoverTheAdministratorsAccess();

        assertThat(records.in(
                        Set.of(),
                        Set.of(
                                "body",
                                "seat",
                                "initiative",
                                "enrolment",
                                "person",
                                "role",
                                "organisation",
                                "indicator",
                                "measurement",
                                "need",
                                "contribution",
                                "annulment",
                                "annulled-record")))
                .isEmpty();
    }

    private void createTheAdministrator() throws IOException {
        String token = Files.readString(
                        Path.of(environment.getRequiredProperty("hito.data-dir"), "first-administrator.token"))
                .strip();
        marta = new PlainVisitor(port).open("/first-administrator");
        marta.send(marta.formTo("/first-administrator")
                .fill("token", token)
                .fill("displayName", "Marta Ríos")
                .fill("username", "marta")
                .fill("password", PASSWORD));
        assertThat(marta.text()).contains("Escriba su correo");

        marta.send(marta.formTo("/first-administrator")
                .fill("email", address("marta"))
                .fill("password", PASSWORD));
        assertThat(marta.text()).contains("Indique los municipios", "segunda persona", "responsable del tratamiento");

        editAccount("Marta Ríos", form -> form.tick("roles", "ADMINISTRATOR", "DIRECTOR", "SECRETARY"));
    }

    private void describeTheCommunity() {
        changeSettings(form -> form.fill("COMMUNITY_NAME", "Cámara de Comercio del Río")
                .fill("TERRITORY", "Caldas")
                .fill("REGION", "Manizales, Neira y Palestina")
                .fill("CONTROLLER_NAME", "Cámara de Comercio del Río")
                .fill("CONTROLLER_ADDRESS", "Carrera 23 # 26-60")
                .fill("CONTROLLER_PHONE", "606 555 0100")
                .fill("PRIVACY_POLICY", "rio.example/datos"));

        assertThat(marta.text())
                .contains("Responsable del tratamiento de datos: Cámara de Comercio del Río")
                .doesNotContain("Antioquia", "Medellín");
    }

    private void createTheCouncils() {
        for (String name : List.of(TRIAL_COUNCIL, "Consejo Pormotor")) {
            marta.open("/bodies")
                    .send(marta.formTo("/bodies", "Crear el consejo")
                            .fill("name", name)
                            .fill("kind", "PROMOTER_COUNCIL")
                            .fill("pack", "simple"));
        }
        marta.send(marta.formTo(marta.path() + "/rename").fill("name", COUNCIL));
        addSeat("Sobra", "MEMBER");
        marta.send(marta.formTo("/retire", "Suprimir el puesto").fill("grounds", "Se creó por error"));
        addSeat("Gobernasión", "CHAIR");
        marta.send(marta.formTo("/rename", "Sector").fill("institution", "Gobernación"));
        addSeat("Universidad del Río", "MEMBER");

        assertThat(marta.text()).contains(COUNCIL, "Gobernación", "0 de 2").doesNotContain("Sobra", "Gobernasión");
    }

    private void inviteTheCouncilFromAList() {
        String list =
                "Nombre;Correo;Puesto en el consejo\nPablo Gil;%s;presidencia\nRosa Mejía;%s;UNIVERSIDAD DEL RIO\nTomás Uribe;%s;Alcaldía\n"
                        .formatted(address("pablo"), address("rosa"), address("tomas"));
        try (Visitor browser = Visitor.withSession(port, Visitor.Screen.DESK, marta.session())) {
            browser.open("/invitations/lists");
            browser.page
                    .locator("input[type=file]")
                    .setInputFiles(new FilePayload("consejo.csv", "text/csv", list.getBytes(StandardCharsets.UTF_8)));
            browser.press("main form:has(input[type=file]) button[type=submit]");
            assertThat(browser.text())
                    .contains("No hay un puesto libre llamado «Alcaldía»", "Presidencia · Gobernación");
            browser.assertNoPageProblems();
            browser.press("form[action$='/send'] button[type=submit]");
        }

        assertThat(marta.open("/bodies").follow("/bodies/", COUNCIL).text()).contains("2 de 2");
        assertThat(mailbox.to(address("rosa"))).singleElement().asString().contains("https://rio.example/datos");
    }

    private PlainVisitor inviteAColleagueAtAMistypedAddress() {
        marta.open("/invitations/new")
                .send(marta.formTo("/invitations")
                        .fill("displayName", "Ana Soto")
                        .fill("email", "ana@rio.exmaple")
                        .tick("roles", "PROFESSIONAL"));
        mailbox.rejectWaiting();
        assertThat(marta.open("/invitations").text()).contains("No entregada");

        editAccount("Ana Soto", form -> form.fill("email", address("otra.ana")));
        marta.send(marta.formTo("/again"));
        String wrongLink = mailedLink("otra.ana");
        editAccount("Ana Soto", form -> form.fill("email", address("ana")));
        assertThat(marta.text()).contains("Los enlaces anteriores ya no sirven");
        new PlainVisitor(port).open(wrongLink, 404);
        marta.send(marta.formTo("/again"));

        PlainVisitor ana = accept("ana");
        assertThat(ana.text()).contains("Su cuenta está lista", "Marta Ríos");
        return ana;
    }

    private void registerAnInitiative() {
        Answers.submit(marta.open("/initiatives/new"), marta.form().fill("name", INITIATIVE));
        initiative = marta.path();

        assertThat(marta.text()).contains("no tiene secretaría");
        marta.follow(initiative, "Ver el equipo");
        assertThat(marta.text()).contains(TRIAL_COUNCIL).doesNotContain("Retirar a");
        marta.send(marta.formTo("/team", "secretaría").pick("person", "Marta Ríos"));
        assertThat(marta.text()).doesNotContain("no tiene secretaría");
    }

    private void replaceTheProfessional(PlainVisitor ana) {
        for (Runnable leave : List.<Runnable>of(
                () -> marta.send(marta.formTo("/team/ana/remove")),
                () -> editAccount("Ana Soto", form -> form.tick("roles")))) {
            marta.open(initiative + "/direction")
                    .send(marta.formTo("/team", "profesional").pick("person", "Ana Soto"));
            ana.open(initiative);

            leave.run();

            signIn(address("ana"), PASSWORD).open(initiative, 404);
        }
    }

    private void workUntilTheSubmission() {
        for (int step = 0; step < MAX_TASKS; step++) {
            PlainForm form = marta.open("/inbox").follow("/tasks/", "").form();
            if (marta.text().contains("no puede alcanzar el quórum")) {
                return;
            }
            if (form.has("actors[0].name")) {
                // The fields of a firm appear once the row's kind is sent.
                marta.send(form.fill("actors[0].name", FIRM).fill("actors[0].kind", "FIRM"), "refresh");
                form = marta.form()
                        .fill("actors[0].municipality", "Chinchiná")
                        .fill("actors[0].chainLink", "FINAL_GOODS")
                        .tick("actors[0].constituted", "true");
            }
            Answers.submit(marta, form);
        }
        throw new AssertionError("No warning about the empty council");
    }

    private void correctTheRegion() {
        assertThat(marta.open(initiative + "/enrolments").text())
                .contains(FIRM, "no es de la región", "Manizales, Neira, Palestina");

        changeSettings(form -> form.fill("REGION", "Manizales\nNeira\nPalestina\nCHINCHINA"));
        marta.open("/").follow(initiative, "Cambió la evaluación del municipio");
        checkInABrowser(marta.path(), initiative + "/direction");
        marta.send(marta.formTo("/region-changes"));

        assertThat(marta.content().replaceAll("\\s+", " "))
                .contains(FIRM, "Vinculada")
                .doesNotContain("no es de la región");
    }

    private void leaveTheTrialCouncil() {
        changeSettings(form -> form.pick("PROMOTER_COUNCIL", COUNCIL));
        assertThat(marta.text()).contains("Escriba la justificación");
        marta.send(marta.formTo("/community").fill("grounds", "El primero era una prueba"));

        marta.open("/bodies").follow("/bodies/", TRIAL_COUNCIL);
        String trial = marta.path();
        marta.follow(initiative, INITIATIVE)
                .send(marta.formTo("/council")
                        .pick("council", COUNCIL)
                        .fill("grounds", "Quedó en el consejo de prueba"));
        marta.open(trial).send(marta.formTo(trial + "/retire").fill("grounds", "Era una prueba"));

        assertThat(marta.text()).contains("Retirado el");
    }

    private void approveTheMilestone() {
        marta.open("/inbox").follow("/tasks/", "");
        assertThat(marta.text()).doesNotContain("no puede alcanzar el quórum");
        Answers.submit(marta, marta.form());
        String round = mistakes().submitTheMilestoneTooEarly();

        for (String name : List.of("pablo", "rosa")) {
            PlainVisitor member = accept(name);
            assertThat(member.text()).contains("El primero era una prueba", "Quedó en el consejo de prueba");
            member.follow(round, "").send(member.form().choose("vote", "APPROVE"));
        }

        assertThat(marta.open(initiative).text()).contains("Aprobado");
    }

    private void putEverydayMistakesRight() {
        editAccount("Ana Soto", form -> form.tick("roles", "PROFESSIONAL"));
        marta.open(initiative + "/direction")
                .send(marta.formTo("/team", "profesional").pick("person", "Ana Soto"));

        mistakes().correctOtherMistakes(FIRM, "Ana Soto");
    }

    private void bringInARunningCluster() {
        JsonNode imported = new SixYearCluster(calendar.today(), "Cumanday", "Neira")
                .importAndCompare(new Api(mvc, as), director());
        assertThat(marta.open("/initiatives/" + imported.path("initiative").asString() + "/arrival")
                        .text())
                .contains("El consejo está votando si confirma")
                .contains(SixYearCluster.PROJECTS);
    }

    private UUID director() {
        return jdbc.sql("SELECT id FROM person WHERE username = 'marta'")
                .query(UUID.class)
                .single();
    }

    private ChamberMistakes mistakes() {
        return new ChamberMistakes(marta, new Api(mvc, as), director(), initiative, calendar.today());
    }

    private void recoverTheAdministratorsAccess() {
        assertThat(resetAdmin("pablo", 1)).contains("not an active administrator", "marta");
        String link = path(resetAdmin("marta", 0));

        PlainVisitor again = new PlainVisitor(port).open(link);
        again.send(again.formTo("/new-password").fill("password", "otra puerta abierta"));

        assertThat(again.open("/").text()).contains("El acceso de Marta Ríos se restableció desde el servidor");
        new PlainVisitor(port).open(link, 404);
        assertThat(signIn("marta", "otra puerta abierta").path()).isEqualTo("/");
    }

    private String resetAdmin(String username, int exitCode) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        Stream<String> installation = Stream.of(
                        "hito.data-dir",
                        "spring.datasource.url",
                        "spring.datasource.username",
                        "spring.datasource.password")
                .map(it -> "--" + it + "=" + environment.getRequiredProperty(it));
        OptionalInt exit = HitoCommandLine.run(
                stream,
                stream,
                Stream.concat(Stream.of("reset-admin", username), installation).toArray(String[]::new));
        String printed = output.toString(StandardCharsets.UTF_8);
        assertThat(exit).as(printed).hasValue(exitCode);
        return printed;
    }

    private void checkInABrowser(String... paths) {
        try (Visitor browser = Visitor.withSession(port, Visitor.Screen.PHONE, marta.session())) {
            Stream.of(paths).forEach(it -> browser.open(it).assertNoPageProblems());
        }
    }

    private void changeSettings(UnaryOperator<PlainForm> change) {
        marta.open("/community").send(change.apply(marta.formTo("/community")));
    }

    private void editAccount(String name, UnaryOperator<PlainForm> change) {
        marta.open("/people").follow("/people/", name).send(change.apply(marta.formTo(marta.path())));
    }

    private void addSeat(String institution, String position) {
        marta.send(marta.formTo("/seats")
                .fill("institution", institution)
                .fill("position", position)
                .fill("sector", "PUBLIC"));
    }

    private PlainVisitor accept(String name) {
        PlainVisitor visitor = new PlainVisitor(port).open(mailedLink(name));
        return visitor.send(visitor.formTo("/invitation").fill("password", PASSWORD));
    }

    private PlainVisitor signIn(String username, String password) {
        PlainVisitor visitor = new PlainVisitor(port).open("/sign-in");
        return visitor.send(
                visitor.formTo("/sign-in").fill("username", username).fill("password", password));
    }

    private String mailedLink(String name) {
        return path(String.join("\n", mailbox.to(address(name))));
    }

    private static String path(String textWithLink) {
        Matcher link = Pattern.compile("/[a-z-]+\\?token=\\S+").matcher(textWithLink);
        assertThat(link.find()).as(textWithLink).isTrue();
        return link.group();
    }

    private static String address(String name) {
        return name + "@rio.example";
    }
}
